#!/usr/bin/env python3
"""Mistake: It counts values as known to a peer once sent, even if lost."""
import json
import sys
import threading
import time
from typing import Any


class Node:
    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.name = ""
        self.values: set[int] = set()
        self.known: dict[str, set[int]] = {}

    def send(self, dest: str, body: dict[str, Any]) -> None:
        message = {"src": self.name, "dest": dest, "body": body}
        print(json.dumps(message), flush=True)

    def gossip(self) -> None:
        while True:
            time.sleep(0.15)
            with self.lock:
                for peer, known in self.known.items():
                    if news := self.values - known:
                        self.send(peer, {"type": "news", "news": list(news)})
                        known.update(news)

    def handle(self, src: str, body: dict[str, Any]) -> None:
        reply = {"type": body["type"] + "_ok"}
        match body["type"]:
            case "init":
                self.name = body["node_id"]
            case "topology":
                self.known = {p: set() for p in body["topology"][self.name]}
            case "broadcast":
                self.values.add(body["message"])
            case "read":
                reply["messages"] = sorted(self.values)
            case "news":
                self.values.update(body["news"])
                self.known.get(src, set()).update(body["news"])
                return
        self.send(src, reply | {"in_reply_to": body["msg_id"]})


node = Node()
threading.Thread(target=node.gossip, daemon=True).start()
for line in sys.stdin:
    request = json.loads(line)
    with node.lock:
        node.handle(request["src"], request["body"])
