"""What the nodes in this directory have in common: they keep a set of numbers, and serve one request at a time."""

import json
import os
import sys
from collections.abc import Callable

STORAGE = os.environ["GLOMERS_STORAGE"]
Acknowledge = Callable[[], None]
os.makedirs(STORAGE, exist_ok=True)


def sync_directory(path: str = STORAGE) -> None:
    """Makes the names in a directory durable. A sync of a file does not promise that."""
    directory = os.open(path, os.O_RDONLY)
    try:
        os.fsync(directory)
    finally:
        os.close(directory)


def record(number: int) -> str:
    """Pads a number to the size of a small document, so that writes cross the boundaries of sectors and pages."""
    return str(number).ljust(700, ".")


def number_of(text: str) -> int:
    return int(text.rstrip("."))


def serve(add: Callable[[int, Acknowledge], None], read: Callable[[], list[int]]) -> None:
    """Serves the workload servers/python/acknowledged.yaml. The function `add` decides when its request is acknowledged."""
    for line in sys.stdin:
        message = json.loads(line)
        request = message["body"]

        def reply(**fields: object) -> None:
            body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"], **fields}
            print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)

        if request["type"] == "add":
            add(request["element"], reply)
        elif request["type"] == "read":
            reply(value=sorted(read()))
        else:
            reply()
