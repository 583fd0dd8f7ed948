#!/usr/bin/env python3
"""A node for broadcast that floods, and logs what each read of stdin returns.

With the argument "first", it handles only the first line of each read. With "linger", it does not exit at the end of its input.
"""
import json
import os
import sys
import time

seen, neighbors, rest = set(), [], b""


def send(src, dest, body):
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)


def handle(message):
    me, body = message["dest"], message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
    if body["type"] == "topology":
        neighbors.extend(body["topology"][me])
    elif body["type"] == "read":
        reply["messages"] = sorted(seen)
    elif body["type"] == "broadcast" and body["message"] not in seen:
        seen.add(body["message"])
        for neighbor in neighbors:
            if neighbor != message["src"]:
                send(me, neighbor, {"type": "broadcast", "message": body["message"]})
    if "msg_id" in body:
        send(me, message["src"], reply)


while chunk := os.read(0, 65536):
    print(json.dumps(chunk.decode()), file=sys.stderr, flush=True)
    *lines, rest = (rest + chunk).split(b"\n")
    for line in lines[:1] if sys.argv[1:] == ["first"] else lines:
        handle(json.loads(line))
if sys.argv[1:] == ["linger"]:
    time.sleep(1000)
