#!/usr/bin/env python3
"""Mistake: Its threads write a message and its line break without a lock.

Two messages end up on one line, and the blank line that follows makes Maelstrom ignore the node.
"""
import json
import sys
import threading
from typing import Any


def handle(request: dict[str, Any]) -> None:
    body = request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "generate":
        reply["id"] = f"{request['src']}-{body['msg_id']}"
    sys.stdout.write(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}))
    sys.stdout.flush()
    sys.stdout.write("\n")
    sys.stdout.flush()


for line in sys.stdin:
    threading.Thread(target=handle, args=(json.loads(line),)).start()
