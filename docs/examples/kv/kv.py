#!/usr/bin/env python3
"""A replicated key-value service with a bug, which README.md finds and fixes.

A write stamps its value with the time, and offers it to all nodes. A read takes the newest copy of all nodes, and offers
that copy to the others, so that no later read returns an older value.
"""
import http.client
import json
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

Copy = list[Any]  # [timestamp, value]

address, peers, port = sys.argv[1], sys.argv[2].split(","), 8080
copies: dict[str, Copy] = {}  # The newest copy of each path.
lock = threading.Lock()


def merge(path: str, copy: Copy) -> Copy:
    """Keeps the newer of this copy and our own, and returns it."""
    with lock:
        copies[path] = max(copies.get(path, copy), copy)
        return copies[path]


def replicate(path: str, copy: Copy) -> list[Copy]:
    """Offers a copy to all nodes, and returns the copy that each reachable node has afterwards."""
    found = [merge(path, copy)]
    for peer in peers:
        connection = http.client.HTTPConnection(peer, port, timeout=0.5)
        try:
            connection.request("POST", path, json.dumps(copy))
            found.append(json.load(connection.getresponse()))
        except OSError:
            pass  # The peer may be down.
        finally:
            connection.close()
    return found


class Handler(BaseHTTPRequestHandler):
    def do_PUT(self) -> None:
        replicate(self.path, [time.time_ns(), self.body()["value"]])
        self.respond(200, {})

    def do_GET(self) -> None:
        newest = max(replicate(self.path, [0, None]))
        replicate(self.path, newest)
        self.respond(200, {"value": newest[1]})

    def do_POST(self) -> None:  # Only other nodes send this request.
        self.respond(200, merge(self.path, self.body()))

    def body(self) -> Any:
        return json.loads(self.rfile.read(int(self.headers["Content-Length"])))

    def respond(self, status: int, body: object) -> None:
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


ThreadingHTTPServer((address, port), Handler).serve_forever()
