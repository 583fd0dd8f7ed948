#!/usr/bin/env python3
"""Mistake: Its gossip thread starts to write before init has told the node its id.

Maelstrom ignores all that a node writes after a message without a source.
"""
import json
import sys
import threading
import time
from typing import Any

NODES = ["n0", "n1", "n2"]
lock = threading.Lock()
counts = dict.fromkeys(NODES, 0)
node_id = ""


def send(dest: str, body: dict[str, Any]) -> None:
    print(json.dumps({"src": node_id, "dest": dest, "body": body}), flush=True)


def gossip() -> None:
    while True:
        with lock:
            for peer in NODES:
                if peer != node_id:
                    send(peer, {"type": "gossip", "counts": counts})
        time.sleep(0.5)


threading.Thread(target=gossip, daemon=True).start()
for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    with lock:
        if body["type"] == "gossip":
            counts = {node: max(count, body["counts"][node]) for node, count in counts.items()}
            continue
        reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        if body["type"] == "init":
            node_id = body["node_id"]
        elif body["type"] == "add":
            counts[node_id] += body["delta"]
        elif body["type"] == "read":
            reply["value"] = sum(counts.values())
        send(request["src"], reply)
