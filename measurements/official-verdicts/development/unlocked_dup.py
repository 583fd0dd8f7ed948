#!/usr/bin/env python3
"""Mistake: Its threads write a message and its line break separately to a duplicate of stdout, without a lock."""
import itertools
import json
import os
import sys
import threading
from typing import Any

out = os.dup(sys.stdout.fileno())
ids = itertools.count()


def answer(request: dict[str, Any]) -> None:
    body = request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "generate":
        reply["id"] = f"{request['dest']}-{next(ids)}"
    os.write(out, json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}).encode())
    os.write(out, b"\n")


for line in sys.stdin:
    threading.Thread(target=answer, args=(json.loads(line),)).start()
