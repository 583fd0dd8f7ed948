#!/usr/bin/env python3
"""Oddity: It greets its peers right after init, and expects init as its own first message."""
import json
import sys
from typing import Any

init = json.loads(sys.stdin.readline())
node_id = init["body"]["node_id"]


def send(dest: str, body: dict[str, Any]) -> None:
    print(json.dumps({"src": node_id, "dest": dest, "body": body}), flush=True)


send(init["src"], {"type": "init_ok", "in_reply_to": init["body"]["msg_id"]})
for peer in init["body"]["node_ids"]:
    if peer != node_id:
        send(peer, {"type": "hello"})
for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    if body["type"] == "echo":
        send(request["src"], {"type": "echo_ok", "in_reply_to": body["msg_id"], "echo": body["echo"]})
