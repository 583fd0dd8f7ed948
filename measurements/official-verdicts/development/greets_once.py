#!/usr/bin/env python3
"""Oddity: It sends its peers one message at its first request, and none later, so a partition drops nothing."""
import json
import sys
from typing import Any

me, count = "", 0


def send(dest: str, body: dict[str, Any]) -> None:
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


for message in map(json.loads, sys.stdin):
    request = message["body"]
    if request["type"] == "init":
        me, everyone = request["node_id"], request["node_ids"]
        send(message["src"], {"type": "init_ok", "in_reply_to": request["msg_id"]})
    elif request["type"] == "generate":
        count += 1
        if count == 1:
            for peer in everyone:
                if peer != me:
                    send(peer, {"type": "hello", "prefix": me})
        send(message["src"], {"type": "generate_ok", "in_reply_to": request["msg_id"], "id": f"{me}-{count}"})
