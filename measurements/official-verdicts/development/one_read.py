#!/usr/bin/env python3
"""Mistake: It takes one read of stdin for one message.

Maelstrom flushes a message and its line break separately, so a read can return the line break alone.
"""
import json
import os

while True:
    request = json.loads(os.read(0, 65536))
    body = request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if "echo" in body:
        reply["echo"] = body["echo"]
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)
