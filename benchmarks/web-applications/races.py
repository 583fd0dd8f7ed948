"""Checks an alarm without Glomers, against a disposable server on loopback. Usage: python3 races.py RACE"""

import json
import sys
import urllib.error
import urllib.request
import uuid
from collections.abc import Callable
from concurrent.futures import Executor, ThreadPoolExecutor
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


powerdns = client(18081, "/api/v1/servers/localhost", {"X-API-Key": "test"})


def powerdns_metadata(name: str, pool: Executor) -> bool:
    """One of two added metadata values is lost."""
    powerdns("POST", "/zones", {"name": f"{name}.test.", "kind": "Native"})
    path = f"/zones/{name}.test./metadata"
    list(pool.map(lambda value: powerdns("POST", path, {"kind": "X-NOTE", "metadata": [value]}), "ab"))
    return sorted(powerdns("GET", f"{path}/X-NOTE")["metadata"]) != ["a", "b"]


def main() -> None:
    races = {race.__name__: race for race in [powerdns_metadata]}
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
