#!/usr/bin/env python3
"""Keeps its data to itself, so the clients of other nodes miss it."""
import json
import sys

values, elements = {}, []
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "write":
        values[body["key"]] = body["value"]
    elif body["type"] == "add":
        elements.append(body["element"])
    elif body["type"] == "read":
        reply["value"] = values.get(body["key"]) if "key" in body else elements
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
