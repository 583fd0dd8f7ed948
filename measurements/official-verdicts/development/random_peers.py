#!/usr/bin/env python3
"""Mistake: It passes each new value once to two random peers, so now and then nobody picks one node.

It has no batches and no timer.
"""
import json
import random
import sys
from typing import Any

me = ""
nodes: list[str] = []
seen: set[int] = set()


def send(dest: str, body: dict[str, Any]) -> None:
    sys.stdout.write(json.dumps({"src": me, "dest": dest, "body": body}) + "\n")
    sys.stdout.flush()


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] not in ("init", "topology", "broadcast", "read"):
        continue
    answer = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
    if body["type"] == "init":
        me, nodes = body["node_id"], body["node_ids"]
    elif body["type"] == "read":
        answer["messages"] = list(seen)
    elif body["type"] == "broadcast" and body["message"] not in seen:
        seen.add(body["message"])
        chosen: set[str] = set()
        while len(chosen) < 2:
            chosen |= {random.choice(nodes)} - {me, message["src"]}
        for peer in sorted(chosen):
            send(peer, {"type": "broadcast", "message": body["message"]})
    if "msg_id" in body:
        send(message["src"], answer)
