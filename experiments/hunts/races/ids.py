"""A node for unique-ids with a pool of four threads, which logs between reading and writing its counter.

The second argument "fixed" adds a lock around both.
"""

import json
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, nullcontext
from threading import Lock

guard: AbstractContextManager[object] = nullcontext()
if sys.argv[2:] == ["fixed"]:
    guard = Lock()
output = Lock()
store = {"counter": 0}


def load(key: str) -> int:
    return store[key]


def save(key: str, value: int) -> None:
    store[key] = value


def next_id() -> int:
    with guard:
        number = load("counter")
        print("took", number, file=sys.stderr, flush=True)
        save("counter", number + 1)
    return number


def handle(line: str) -> None:
    request = json.loads(line)
    body = {"type": request["body"]["type"] + "_ok", "in_reply_to": request["body"]["msg_id"]}
    if request["body"]["type"] == "generate":
        body["id"] = f"{request['dest']}-{next_id()}"
    with output:
        print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)


with ThreadPoolExecutor(4) as pool:
    for request_line in sys.stdin:
        pool.submit(handle, request_line)
