#!/usr/bin/python3
"""The same mistake as in lookup.py, but all errors end in one line without a stack, which may quote the request."""
import json
import sys

state = {"count": 0}


def handle(body):
    if body["type"] == "init":
        return {}
    if body["type"] == "echo":
        return {"echo": body["echo"]}
    if body["type"] == "generate":
        return {"id": state["cuont"]}
    raise ValueError(f"no handler for {body['type'].upper()} with {' and '.join(body)}")


for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    try:
        reply = dict(handle(request), type=request["type"] + "_ok", in_reply_to=request["msg_id"])
    except (KeyError, ValueError) as error:
        sys.exit(f"giving up: {error}")
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
