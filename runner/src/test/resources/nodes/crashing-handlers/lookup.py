#!/usr/bin/python3
"""One program for challenges 1 and 2. The handler of challenge 2 has a misspelled key."""
import json
import sys

state = {"count": 0}


def generate(body):
    state["count"] += 1
    return {"id": state["node"] + "-" + str(state["cuont"])}


HANDLERS = {
    "init": lambda body: state.update(node=body["node_id"]) or {},
    "echo": lambda body: {"echo": body["echo"]},
    "generate": generate,
}

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = dict(HANDLERS[body["type"]](body), type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
