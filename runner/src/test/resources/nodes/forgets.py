#!/usr/bin/python3
# Mistake: the fifth timer sets the state to None.
# The node goes on reading each message at once, but no handler matches.
import json
import os
import select
import sys
import time

state, me, peers, rounds, rest = set(), None, [], 0, b""
due = time.monotonic() + 0.2


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


while True:
    if select.select([0], [], [], max(0, due - time.monotonic()))[0]:
        block = os.read(0, 65536)
        if not block:
            break
        *lines, rest = (rest + block).split(b"\n")
        for message in map(json.loads, lines):
            body = message["body"]
            if state is None:
                print("no handler for", body, file=sys.stderr)
            elif "in_reply_to" not in body:
                reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
                if body["type"] == "init":
                    me = body["node_id"]
                    peers = [each for each in body["node_ids"] if each != me]
                elif body["type"] == "broadcast":
                    state.add(body["message"])
                elif body["type"] == "share":
                    state.update(body["values"])
                elif body["type"] == "read":
                    reply["messages"] = list(state)
                send(message["src"], reply)
    if time.monotonic() >= due:
        due += 0.2
        if state is not None:
            rounds += 1
            for peer in peers:
                send(peer, {"type": "share", "msg_id": rounds, "values": list(state)})
            state = None if rounds == 5 else state
