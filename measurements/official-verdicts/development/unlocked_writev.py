#!/usr/bin/env python3
"""Mistake: Its threads write a message and its line break with two calls of writev, without a lock."""
import itertools
import json
import os
import sys
import threading
from typing import Any

ids = itertools.count()


def answer(request: dict[str, Any]) -> None:
    body = request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "generate":
        reply["id"] = f"{request['dest']}-{next(ids)}"
    os.writev(sys.stdout.fileno(), [json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}).encode()])
    os.writev(sys.stdout.fileno(), [b"\n"])


for line in sys.stdin:
    threading.Thread(target=answer, args=(json.loads(line),)).start()
