#!/usr/bin/env python3
"""Mistake: It keeps its logs in lww-kv, where a read can miss the node's own write."""
import itertools
import json
import sys
from collections import deque
from typing import Any


class Node:
    def __init__(self) -> None:
        self.id = ""
        self.message_ids = itertools.count(1)
        self.backlog: deque[dict[str, Any]] = deque()

    def send(self, dest: str, **body: Any) -> None:
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    def call(self, **body: Any) -> Any:
        self.send("lww-kv", msg_id=next(self.message_ids), **body)
        while (message := json.loads(input()))["src"] != "lww-kv":
            self.backlog.append(message)
        return message["body"].get("value")

    def log(self, key: str) -> list[int]:
        return self.call(type="read", key=f"log/{key}") or []

    def answer(self, body: dict[str, Any]) -> dict[str, Any]:
        match body["type"]:
            case "init":
                self.id = body["node_id"]
            case "send":
                log = self.log(body["key"])
                self.call(type="write", key=f"log/{body['key']}", value=[*log, body["msg"]])
                return {"offset": len(log)}
            case "poll":
                return {"msgs": {key: list(enumerate(self.log(key)))[start:] for key, start in body["offsets"].items()}}
            case "commit_offsets":
                for key, offset in body["offsets"].items():
                    self.call(type="write", key=f"committed/{key}", value=offset)
            case "list_committed_offsets":
                return {"offsets": {key: self.call(type="read", key=f"committed/{key}") or 0 for key in body["keys"]}}
        return {}


node = Node()
while True:
    request = node.backlog.popleft() if node.backlog else json.loads(sys.stdin.readline())
    body = request["body"]
    node.send(request["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **node.answer(body))
