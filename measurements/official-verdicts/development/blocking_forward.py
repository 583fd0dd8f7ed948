#!/usr/bin/env python3
"""Mistake: Its only thread forwards a request to the key's owner, and puts all else aside until the answer comes.

Two nodes that forward at the same moment wait for each other for ever.
"""
import collections
import json
import sys
from typing import Any

me, next_id = "", 0
nodes: list[str] = []
logs: dict[str, list[int]] = collections.defaultdict(list)
committed: dict[str, int] = {}
aside: collections.deque[dict[str, Any]] = collections.deque()


def send(dest: str, body: dict[str, Any]) -> None:
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def owner(key: str) -> str:
    return nodes[int(key) % len(nodes)]


def ask(node: str, body: dict[str, Any]) -> Any:
    global next_id
    if node == me:
        return apply(body)
    next_id += 1
    send(node, {**body, "msg_id": next_id})
    while True:
        m = json.loads(sys.stdin.readline())
        if m["body"].get("in_reply_to") == next_id:
            return m["body"]
        aside.append(m)


def apply(b: dict[str, Any]) -> dict[str, Any]:
    key = b["key"]
    if b["type"] == "append":
        logs[key].append(b["msg"])
        return {"result": len(logs[key]) - 1}
    if b["type"] == "fetch":
        return {"result": [[i, v] for i, v in enumerate(logs[key])][b["offset"]:]}
    if b["type"] == "commit":
        committed[key] = max(committed.get(key, 0), b["offset"])
    return {"result": committed.get(key)}


while True:
    m = aside.popleft() if aside else json.loads(sys.stdin.readline())
    b = m["body"]
    reply = {}
    if b["type"] == "init":
        me, nodes = b["node_id"], b["node_ids"]
    elif b["type"] == "send":
        reply["offset"] = ask(owner(b["key"]), {"type": "append", "key": b["key"], "msg": b["msg"]})["result"]
    elif b["type"] == "poll":
        reply["msgs"] = {k: ask(owner(k), {"type": "fetch", "key": k, "offset": o})["result"] for k, o in b["offsets"].items()}
    elif b["type"] == "commit_offsets":
        for k, o in b["offsets"].items():
            ask(owner(k), {"type": "commit", "key": k, "offset": o})
    elif b["type"] == "list_committed_offsets":
        found = {k: ask(owner(k), {"type": "committed", "key": k})["result"] for k in b["keys"]}
        reply["offsets"] = {k: o for k, o in found.items() if o is not None}
    else:
        reply = apply(b)
    send(m["src"], {**reply, "type": b["type"] + "_ok", "in_reply_to": b["msg_id"]})
