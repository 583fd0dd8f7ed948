#!/usr/bin/env python3
"""Oddity: It answers a poll of a key without messages with an empty list."""
import json
import sys

logs: dict[str, list[list[int]]] = {}
committed: dict[str, int] = {}

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "send":
        log = logs.setdefault(body["key"], [])
        answer["offset"] = len(log)
        log.append([len(log), body["msg"]])
    elif body["type"] == "poll":
        answer["msgs"] = {key: logs.get(key, [])[offset:] for key, offset in body["offsets"].items()}
    elif body["type"] == "commit_offsets":
        committed.update(body["offsets"])
    elif body["type"] == "list_committed_offsets":
        answer["offsets"] = {key: committed[key] for key in body["keys"] if key in committed}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": answer}), flush=True)
