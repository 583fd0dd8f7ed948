#!/usr/bin/python3 -BS
"""A service that keeps its stock in Redis. A sale reads the count and then writes it, so two sales can take the same item."""
import json
import socket
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def redis(command):
    with socket.create_connection(("db", 6379)) as connection, connection.makefile() as stream:
        connection.sendall(f"{command}\r\n".encode())
        first = stream.readline().strip()
        return int(stream.readline()) if first.startswith("$") and first != "$-1" else None


class Handler(BaseHTTPRequestHandler):
    def respond(self, status, reply):
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(reply).encode())

    def item(self):
        key = (self.path.split("/") + [""])[2] or "none"
        return key, redis(f"GET {key}")

    def do_GET(self):
        key, count = self.item()
        self.respond(404 if count is None else 200, {"id": key, "count": count})

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        if self.path == "/items":
            key = str(uuid.uuid4())
            redis(f"SET {key} {body['count']}")
            return self.respond(201, {"id": key, "count": body["count"]})
        key, count = self.item()
        if not count:
            return self.respond(409, {"error": "sold out"})
        redis(f"SET {key} {count - 1}")
        self.respond(200, {})


ThreadingHTTPServer(("", 8080), Handler).serve_forever()
