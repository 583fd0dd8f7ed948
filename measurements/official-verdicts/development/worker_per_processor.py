#!/usr/bin/env python3
"""Oddity: Like Tokio, it starts one worker for each processor. One task reads stdin, and another gossips.

It needs two processors, since the task that reads never gives up its worker.
"""
import json
import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

me = ""
peers: list[str] = []
seen: set[int] = set()


def send(dest: str, body: dict[str, Any]) -> None:
    sys.stdout.write(json.dumps({"src": me, "dest": dest, "body": body}) + "\n")
    sys.stdout.flush()


def serve() -> None:
    global me, peers
    for line in sys.stdin:
        message = json.loads(line)
        body = message["body"]
        if body["type"] == "gossip":
            seen.update(body["values"])
            continue
        answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        if body["type"] == "init":
            me = body["node_id"]
            peers = [each for each in body["node_ids"] if each != me]
        elif body["type"] == "broadcast":
            seen.add(body["message"])
        elif body["type"] == "read":
            answer["messages"] = list(seen)
        send(message["src"], answer)
    os._exit(0)


def gossip() -> None:
    while True:
        time.sleep(0.3)
        for peer in peers:
            send(peer, {"type": "gossip", "values": list(seen)})


with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
    pool.submit(serve)
    pool.submit(gossip)
