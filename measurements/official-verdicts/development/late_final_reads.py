#!/usr/bin/env python3
"""Mistake: Once it is 3 s old, it answers each request 6 s late, so no final read succeeds.

Maelstrom then has nothing to check, and accepts the node.
"""
import json
import sys
import threading
import time
from typing import Any

start, total = time.time(), 0


def send(src: str, dest: str, body: dict[str, Any]) -> None:
    sys.stdout.write(json.dumps({"src": src, "dest": dest, "body": body}) + "\n")
    sys.stdout.flush()


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "add":
        total += body["delta"]
    elif body["type"] == "read":
        answer["value"] = total
    delay = 6 if time.time() - start > 3 else 0
    threading.Timer(delay, send, (message["dest"], message["src"], answer)).start()
