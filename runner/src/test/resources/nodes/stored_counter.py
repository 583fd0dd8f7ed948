#!/usr/bin/python3
"""Counters that keep the sum of each node under its own key of seq-kv. The argument says how they read the others.

With "plain" and "same-cas", a final read can be stale. The others are correct.
"""
import json
import os
import select
import sys
import time

WAY = sys.argv[1]
POLL_SECONDS = 1
me, nodes, total, calls = "", [], 0, 0
sums, requests, unread = {}, [], b""


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def receive(timeout=None):
    global unread
    while b"\n" not in unread:
        if not select.select([0], [], [], timeout)[0]:
            return None
        unread += os.read(0, 65536) or sys.exit()
    line, unread = unread.split(b"\n", 1)
    return json.loads(line)


def ask(**body):
    global calls
    calls += 1
    send("seq-kv", {**body, "msg_id": calls})
    while (message := receive())["src"] != "seq-kv":
        requests.append(message)
    return message["body"]


def read_sums():
    for node in nodes:
        sums[node] = ask(type="read", key=node).get("value", 0)


def read():
    if WAY == "write":
        ask(type="write", key="barrier", value=[me, calls])
    elif WAY == "cas":
        ask(type="cas", key=f"barrier {me} {calls}", to=1, create_if_not_exists=True, **{"from": 0})
    elif WAY == "same-cas":
        ask(type="cas", key=me, to=total, **{"from": total})
    if WAY != "poll":
        for _ in range(10 if WAY == "insist" else 1):
            read_sums()
    return sum(sums.values())


next_poll = time.monotonic()
while True:
    if WAY == "poll" and time.monotonic() >= next_poll:
        next_poll += POLL_SECONDS
        read_sums()
    request = requests.pop(0) if requests else receive(POLL_SECONDS)
    if request:
        body = request["body"]
        response = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        if body["type"] == "init":
            me, nodes = body["node_id"], body["node_ids"]
        elif body["type"] == "add":
            total += body["delta"]
            ask(type="write", key=me, value=total)
        else:
            response["value"] = read()
        send(request["src"], response)
