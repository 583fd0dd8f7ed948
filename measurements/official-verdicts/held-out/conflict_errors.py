#!/usr/bin/env python3
"""Oddity: It swaps the whole database in lin-kv, and aborts on conflicts."""
import json
import queue
import sys
import threading
from typing import Any

Body = dict[str, Any]
ATTEMPTS = 2


class Worker(threading.Thread):
    """Runs one transaction at a time, and is the only writer of stdout."""

    def __init__(self) -> None:
        super().__init__(daemon=True)
        self.requests: queue.SimpleQueue[Body] = queue.SimpleQueue()
        self.answers: queue.SimpleQueue[Body] = queue.SimpleQueue()
        self.node_id = ""
        self.calls = 0

    def send(self, dest: str, body: Body) -> None:
        message = {"src": self.node_id, "dest": dest, "body": body}
        print(json.dumps(message), flush=True)

    def call(self, body: Body) -> Body:
        self.calls += 1
        self.send("lin-kv", body | {"key": "root", "msg_id": self.calls})
        return self.answers.get()

    def transact(self, operations: list[list[Any]]) -> Body:
        for _ in range(ATTEMPTS):
            before = self.call({"type": "read"}).get("value", "{}")
            database = json.loads(before)
            done = []
            for function, key, value in operations:
                if function == "w":
                    database[json.dumps(key)] = value
                done.append([function, key, database.get(json.dumps(key))])
            after = json.dumps(database)
            swap = {"type": "cas", "from": before, "to": after,
                    "create_if_not_exists": True}
            if after == before or self.call(swap)["type"] == "cas_ok":
                return {"type": "txn_ok", "txn": done}
        return {"type": "error", "code": 30, "text": "conflict"}

    def run(self) -> None:
        while True:
            request = self.requests.get()
            body = request["body"]
            reply: Body = {"type": "error", "code": 10}
            if body["type"] == "init":
                self.node_id = body["node_id"]
                reply = {"type": "init_ok"}
            elif body["type"] == "txn":
                reply = self.transact(body["txn"])
            self.send(request["src"], reply | {"in_reply_to": body["msg_id"]})


worker = Worker()
worker.start()
for line in sys.stdin:
    received = json.loads(line)
    if "in_reply_to" in received["body"]:
        worker.answers.put(received["body"])
    else:
        worker.requests.put(received)
