"""A job queue that keeps finished jobs in a file. Each argument adds a bug or a delay."""
import json
import os
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

TRAITS = sys.argv[1:]
DONE = os.path.join(os.environ["GLOMERS_STORAGE"], "done")
is_restarted = os.path.exists(DONE)
open(DONE, "a").close()
requests = 0


def finish(job):
    with open(DONE, "a") as done:
        print(job, file=done)


def error(method, job):
    if "deadlocks" in TRAITS and job is not None and job % 10 == 3:
        return f"deadlock detected in transaction {1000 + job}"
    if "overflows" in TRAITS and job == 5:
        return "integer out of range"
    if is_restarted and "stale-pool" in TRAITS and requests <= 20:
        return "connection already closed"
    if is_restarted and "broken-worker" in TRAITS and method == "POST" and requests % 2 == 0:
        return "connection already closed"
    return None


class Jobs(BaseHTTPRequestHandler):
    def reply(self, status, value):
        data = json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Content-Length", len(data))
        self.end_headers()
        self.wfile.write(data)

    def has_failed(self, job=None):
        global requests
        requests += 1
        message = error(self.command, job)
        if message:
            print("ERROR:", message, file=sys.stderr)
            for line in range(8 if "traces" in TRAITS else 0):
                print(f"\tat web.ErrorFilter.run(ErrorFilter.java:{line})", file=sys.stderr)
            self.reply(500, {"message": message})
        return message

    def do_GET(self):
        if self.path == "/pending":
            self.reply(200, threading.active_count() - 1)
        elif not self.has_failed():
            with open(DONE) as done:
                self.reply(200, [int(line) for line in done])

    def do_POST(self):
        job = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.has_failed(job):
            return
        if "limited" in TRAITS and requests > 25:
            return self.reply(429, {})
        print("begins job", job, file=sys.stderr)
        if "late" in TRAITS and job % 5 == 3:
            threading.Timer(30, finish, [job]).start()
        elif "loses" in TRAITS and job == 6:
            pass
        elif "backlog" in TRAITS:
            threading.Timer(3 * job, finish, [job]).start()
        else:
            finish(job)
        self.reply(202, {})

    def log_message(self, *arguments):
        pass


HTTPServer(("0.0.0.0", 8080), Jobs).serve_forever()
