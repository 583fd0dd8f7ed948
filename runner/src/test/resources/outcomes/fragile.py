#!/usr/bin/python3 -S
"""A node for unique-ids. DESIGN=chatty tells a peer of each id.

DESIGN=fragile tells it of every second one, and stays silent after about half of its restarts.
DESIGN=doomed stays silent after each.
"""
import json
import os
import sys

design = os.environ["DESIGN"]
os.chdir(os.environ["GLOMERS_STORAGE"])
count = os.path.getsize("count") if os.path.exists("count") else 0
is_stuck = count > 0 and (design == "doomed" or design == "fragile" and count % 2 == 1)
log = os.open("count", os.O_WRONLY | os.O_CREAT | os.O_APPEND)


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "init":
        me = body["node_id"]
        peers = [node for node in body["node_ids"] if node != me]
        send(message["src"], {"type": "init_ok", "in_reply_to": body["msg_id"]})
    elif body["type"] == "generate" and not is_stuck:
        count += os.write(log, b".")
        if design == "chatty" or count % 2:
            send(peers[0], {"type": "note"})
        send(message["src"], {"type": "generate_ok", "in_reply_to": body["msg_id"], "id": f"{me}-{count}"})
