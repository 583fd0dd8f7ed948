#!/usr/bin/python3
"""Answers with what no client has written. Its argument names another mistake."""
import json
import sys

mistake = sys.argv[1] if len(sys.argv) > 1 else ""
data = {}
total = 0
reads = 0


def send(message, dest, **body):
    print(json.dumps({"src": message["dest"], "dest": dest, "body": body}), flush=True)


def transact(steps):
    for step in steps:
        if step[0] == "w":
            data[step[1]] = step[2]
        else:
            step[2] = data.get(step[1], None if mistake else "null")
    return steps[:-1] if mistake == "short" else steps


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    kind = body["type"]
    reply = {"type": kind + "_ok", "in_reply_to": body.get("msg_id")}
    if kind == "write_ok":
        continue
    if kind == "txn":
        reply["txn"] = transact(body["txn"])
    elif kind == "add" and mistake == "no-code" and body["delta"] == 1:
        reply.update(type="error", text="no code")
    elif kind == "add":
        total += body["delta"]
        send(message, "lin-kv", type="write", key="sum", value=total, msg_id=total)
    elif kind == "read":
        reads += 1
        reply["value"] = total + (1000 if reads == 1 and not mistake else 0)
    send(message, message["src"], **reply)
