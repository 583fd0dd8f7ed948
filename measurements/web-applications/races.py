"""Checks an alarm without Glomers, against a disposable server on loopback. Usage: python3 races.py RACE"""

import json
import sys
import urllib.error
import urllib.request
import uuid
from collections.abc import Callable
from concurrent.futures import Executor, ThreadPoolExecutor, wait
from typing import Any

PAIRS = 20


def client(port: int, base: str, headers: dict[str, str]) -> Callable[..., Any]:
    """Returns a function that sends a request and returns the response's body. An error status raises HTTPError."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def send(method: str, path: str, body: object = None) -> Any:
        content = None if body is None else json.dumps(body).encode()
        url = f"http://127.0.0.1:{port}{base}{path}"
        request = urllib.request.Request(url, content, {"Content-Type": "application/json", **headers}, method=method)
        with opener.open(request, timeout=60) as response:
            return json.loads(response.read() or "null")

    return send


def twice(pool: Executor, send: Callable[[str], Any]) -> None:
    """Sends a request with the values a and b, and waits for both responses."""
    list(pool.map(send, "ab"))


unleash = client(4242, "/api/admin", {"Authorization": "*:*.only-for-tests"})
waline = client(8360, "/api", {})


def unleash_segments(name: str, pool: Executor) -> bool:
    """Two segments get one name."""
    wait([pool.submit(unleash, "POST", "/segments", {"name": name, "constraints": []}) for _ in "ab"])
    return [segment["name"] for segment in unleash("GET", "/segments")["segments"]].count(name) != 1


def new_flag(name: str) -> str:
    """Creates a flag in Unleash, and returns the path of one of its environments."""
    unleash("POST", "/projects/default/features", {"name": name})
    return f"/projects/default/features/{name}/environments/development"


def unleash_enable(name: str, pool: Executor) -> bool:
    """A flag that is enabled twice gets two default strategies."""
    path = new_flag(name)
    twice(pool, lambda _: unleash("POST", f"{path}/on"))
    return len(unleash("GET", f"{path}/strategies")) != 1


def unleash_positions(name: str, pool: Executor) -> bool:
    """Two added strategies get one position."""
    path = new_flag(name) + "/strategies"
    twice(pool, lambda _: unleash("POST", path, {"name": "flexibleRollout"}))
    return len({strategy["sortOrder"] for strategy in unleash("GET", path)}) != 2


def unleash_enable_and_add(name: str, pool: Executor) -> bool:
    """The default strategy and an added one get one position."""
    path = new_flag(name)
    list(pool.map(unleash, ["POST", "POST"], [f"{path}/on", f"{path}/strategies"], [None, {"name": "flexibleRollout"}]))
    positions = [strategy["sortOrder"] for strategy in unleash("GET", f"{path}/strategies")]
    return len(set(positions)) < len(positions)


def unleash_edit_events(name: str, pool: Executor) -> bool:
    """The events of two edits name the same previous description."""
    new_flag(name)
    twice(pool, lambda text: unleash("PUT", f"/projects/default/features/{name}", {"description": text}))
    events = unleash("GET", f"/events/{name}")["events"]
    return len({event["preData"]["description"] for event in events if event["preData"]}) != 2


def unleash_tag_events(name: str, pool: Executor) -> bool:
    """The events of two added tags do not show one tag and then two."""
    new_flag(name)
    twice(pool, lambda end: unleash("POST", f"/features/{name}/tags", {"type": "simple", "value": name + end}))
    return sorted(len(event["tags"]) for event in unleash("GET", f"/events/{name}")["events"]) != [0, 1, 2]


def waline_likes(name: str, pool: Executor) -> bool:
    """One of two likes is lost."""
    comment = waline("POST", "/comment", {"comment": name, "nick": "tester", "url": name})["data"]["objectId"]
    twice(pool, lambda _: waline("PUT", f"/comment/{comment}", {"like": True}))
    return bool(waline("GET", f"/comment?path={name}")["data"]["data"][0]["like"] != 2)


RACES = [
    unleash_edit_events,
    unleash_enable,
    unleash_enable_and_add,
    unleash_positions,
    unleash_segments,
    unleash_tag_events,
    waline_likes,
]


def main() -> None:
    races = {race.__name__: race for race in RACES}
    if len(sys.argv) != 2 or sys.argv[1] not in races:
        sys.exit(f"{__doc__}\nRACE is one of {', '.join(races)}.")
    for threads, order in [(1, "One after the other"), (2, "Together")]:
        wrong = errors = 0
        with ThreadPoolExecutor(threads) as pool:
            for _ in range(PAIRS):
                try:
                    wrong += races[sys.argv[1]]("n" + uuid.uuid4().hex[:12], pool)
                except urllib.error.HTTPError:
                    errors += 1
        print(f"{order}: of {PAIRS} pairs, {wrong} succeeded and left wrong data, and {errors} got an error status.")


if __name__ == "__main__":
    main()
