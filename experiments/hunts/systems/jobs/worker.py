"""Takes jobs from the broker, and stores their results. Without --fixed, a deployment loses jobs."""
import json
import signal
import sys
import time
from http.client import HTTPConnection, HTTPException

is_stopping = False


def call(path: str, jobs: list[int]) -> list[int]:
    """Repeats a request until the broker has answered it."""
    while True:
        connection = HTTPConnection("broker", 8080, timeout=1)
        try:
            connection.request("POST", path, json.dumps({"ids": jobs}))
            answer: list[int] = json.load(connection.getresponse())["ids"]
            return answer
        except (OSError, HTTPException):
            time.sleep(0.1)
        finally:
            connection.close()


def on_sigterm(number: int, frame: object) -> None:
    global is_stopping
    if "--fixed" in sys.argv:
        is_stopping = True
    else:
        # The bug: this raises SystemExit in the middle of the work, and the finally below still acknowledges the jobs.
        sys.exit(0)


signal.signal(signal.SIGTERM, on_sigterm)
while not is_stopping:
    taken = call("/take", [])
    if not taken:
        time.sleep(0.1)
        continue
    try:
        time.sleep(0.2)
        call("/results", taken)
    finally:
        call("/ack", taken)
