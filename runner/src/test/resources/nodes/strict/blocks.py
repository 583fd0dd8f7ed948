#!/usr/bin/python3
"""A counter whose reads are never wrong: a read asks all other nodes for their sums, and waits until they have responded.

The argument slow also holds reads back without a fault, inflates returns too much, and init answers init twice.
"""
import json
import os
import select
import sys
import time

MISTAKE = sys.argv[1] if len(sys.argv) > 1 else ""
START = time.monotonic()
me, peers, total, reads, count = "", [], 0, {}, 0


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def respond(request, **fields):
    body = request["body"]
    send(request["src"], dict(fields, type=body["type"] + "_ok", in_reply_to=body["msg_id"]))


def ask(number):
    for peer in peers:
        if peer not in reads[number]["sums"]:
            send(peer, {"type": "ask", "read": number})


def finish_reads():
    if MISTAKE == "slow" and 2 < time.monotonic() - START < 14:
        return
    for number, read in list(reads.items()):
        if len(read["sums"]) == len(peers):
            respond(read["request"], value=total + sum(read["sums"].values()) + (1000 if MISTAKE == "inflates" else 0))
            del reads[number]


def handle(message):
    global me, peers, total, count
    body = message["body"]
    if body["type"] == "init":
        me, peers = body["node_id"], [node for node in body["node_ids"] if node != body["node_id"]]
        for _ in range(2 if MISTAKE == "init" else 1):
            respond(message)
    elif body["type"] == "add":
        total += body["delta"]
        respond(message)
    elif body["type"] == "read":
        count += 1
        reads[count] = {"request": message, "sums": {}}
        ask(count)
    elif body["type"] == "ask":
        send(message["src"], {"type": "sum", "read": body["read"], "sum": total})
    elif body["read"] in reads:
        reads[body["read"]]["sums"][message["src"]] = body["sum"]


pending = b""
while True:
    if select.select([0], [], [], 0.5)[0]:
        data = os.read(0, 65536)
        if not data:
            sys.exit()
        *lines, pending = (pending + data).split(b"\n")
        for line in lines:
            handle(json.loads(line))
    else:
        for waiting in reads:
            ask(waiting)
    finish_reads()
