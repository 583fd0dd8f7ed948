#!/usr/bin/env python3
"""Mistake: It answers init twice.

If the second reply arrives after Maelstrom has closed the client, Maelstrom ignores the node from then on.
"""
import json
import sys
from typing import Any

me = ""
peers: list[str] = []
seen: set[int] = set()


def send(dest: str, body: dict[str, Any]) -> None:
    sys.stdout.write(json.dumps({"src": me, "dest": dest, "body": body}) + "\n")
    sys.stdout.flush()


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "gossip":
        seen.add(body["value"])
        continue
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "init":
        me = body["node_id"]
        peers = [each for each in body["node_ids"] if each != me]
        send(message["src"], answer)
    elif body["type"] == "broadcast":
        seen.add(body["message"])
        for peer in peers:
            send(peer, {"type": "gossip", "value": body["message"]})
    elif body["type"] == "read":
        answer["messages"] = list(seen)
    send(message["src"], answer)
