#!/usr/bin/env python3
"""Mistake: It trusts the order of the keys of an object that it reads from lin-kv.

Each log is an object from offsets to messages, and Maelstrom reorders objects of more than eight keys.
"""
import json
import sys
from typing import Any

Json = dict[str, Any]
waiting: list[Json] = []
committed: dict[str, int] = {}
node_id = ""
calls = 0


def send(dest: str, body: Json) -> None:
    print(json.dumps({"src": node_id, "dest": dest, "body": body}), flush=True)


def call_store(**body: Any) -> Json:
    global calls
    calls += 1
    send("lin-kv", {"msg_id": calls, **body})
    while True:
        message = json.loads(sys.stdin.readline())
        if message["src"] == "lin-kv":
            return dict(message["body"])
        waiting.append(message)


def read_log(key: str) -> Json:
    return dict(call_store(type="read", key=key).get("value", {}))


def answer(body: Json) -> Json:
    if body["type"] == "send":
        log = read_log(body["key"])
        call_store(type="write", key=body["key"], value={**log, str(len(log)): body["msg"]})
        return {"offset": len(log)}
    if body["type"] == "poll":
        return {"msgs": {key: [[int(offset), value] for offset, value in read_log(key).items() if int(offset) >= start]
                         for key, start in body["offsets"].items()}}
    if body["type"] == "commit_offsets":
        for key, offset in body["offsets"].items():
            committed[key] = max(offset, committed.get(key, 0))
    if body["type"] == "list_committed_offsets":
        return {"offsets": {key: committed[key] for key in body["keys"] if key in committed}}
    return {}


while True:
    request = waiting.pop(0) if waiting else json.loads(sys.stdin.readline())
    node_id, body = request["dest"], request["body"]
    send(request["src"], {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **answer(body)})
