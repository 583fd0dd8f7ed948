#!/usr/bin/python3 -S
"""A correct node for echo with a thread for each request, whose search for races lasts as long as its budget."""
import json
import sys
import threading

lock = threading.Lock()


def handle(message):
    body = dict(message["body"], type=message["body"]["type"] + "_ok", in_reply_to=message["body"]["msg_id"])
    with lock:
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)


for line in sys.stdin:
    threading.Thread(target=handle, args=[json.loads(line)]).start()
