"""A job queue that hands a job out again if no worker has acknowledged it within two seconds."""
import json
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Lock

LEASE_SECONDS = 2

lock = Lock()
available_at: dict[int, float] = {}
results: set[int] = set()


def take() -> list[int]:
    now = time.monotonic()
    jobs = [job for job, due in available_at.items() if due <= now]
    available_at.update((job, now + LEASE_SECONDS) for job in jobs)
    return jobs


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        with lock:
            finished = sorted(results)
        self.respond(finished)

    def do_POST(self) -> None:
        jobs = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["ids"]
        with lock:
            if self.path == "/jobs":
                available_at.update((job, 0) for job in jobs)
            elif self.path == "/take":
                jobs = take()
            elif self.path == "/results":
                results.update(jobs)
            elif self.path == "/ack":
                for job in jobs:
                    available_at.pop(job, None)
        self.respond({"ids": jobs})

    def respond(self, value: object) -> None:
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        pass


ThreadingHTTPServer(("", 8080), Handler).serve_forever()
