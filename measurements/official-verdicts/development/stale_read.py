#!/usr/bin/env python3
"""Mistake: It expects a read of seq-kv to return the latest value.

Its additions are safe, but seq-kv may answer a final read from any state since the node's last request.
"""
import json
import sys
from typing import Any

Json = dict[str, Any]
waiting: list[Json] = []
node_id = ""
calls = 0


def send(dest: str, body: Json) -> None:
    print(json.dumps({"src": node_id, "dest": dest, "body": body}), flush=True)


def call_store(body: Json) -> Json:
    global calls
    calls += 1
    send("seq-kv", {"msg_id": calls, "key": "counter", **body})
    while True:
        message = json.loads(sys.stdin.readline())
        if message["src"] == "seq-kv":
            return dict(message["body"])
        waiting.append(message)


def read() -> int:
    return int(call_store({"type": "read"}).get("value", 0))


def add(delta: int) -> None:
    while True:
        value = read()
        if call_store({"type": "cas", "from": value, "to": value + delta, "create_if_not_exists": True})["type"] == "cas_ok":
            return


while True:
    request = waiting.pop(0) if waiting else json.loads(sys.stdin.readline())
    node_id, body = request["dest"], request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "add":
        add(body["delta"])
    elif body["type"] == "read":
        reply["value"] = read()
    send(request["src"], reply)
