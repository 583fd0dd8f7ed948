#!/usr/bin/env python3
"""Mistake: It takes five seconds without input for the end of the test, and exits before the final reads."""
import json
import queue
import sys
import threading
from typing import Any

inbox: queue.Queue[dict[str, Any]] = queue.Queue()
peers: list[str] = []
value = 0


def read_stdin() -> None:
    for line in sys.stdin:
        inbox.put(json.loads(line))


def send(src: str, dest: str, body: dict[str, Any]) -> None:
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)


threading.Thread(target=read_stdin, daemon=True).start()
while True:
    try:
        request = inbox.get(timeout=5)
    except queue.Empty:
        break
    node_id, body = request["dest"], request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
    value += body.get("delta", 0)
    if body["type"] == "init":
        peers = [node for node in body["node_ids"] if node != node_id]
    elif body["type"] == "add":
        for peer in peers:
            send(node_id, peer, {"type": "replicate", "delta": body["delta"]})
    elif body["type"] == "read":
        reply["value"] = value
    if "msg_id" in body:
        send(node_id, request["src"], reply)
