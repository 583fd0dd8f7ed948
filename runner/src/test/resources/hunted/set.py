"""A set in memory, which a kill empties. Each argument adds a bug or a delay."""
import json
import os
import sys
import time

TRAITS = sys.argv[1:]
elements = []
for count, line in enumerate(sys.stdin):
    request = json.loads(line)
    body = request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
    if "aborts" in TRAITS and count > 30:
        os.abort()
    if body["type"] == "init":
        began = time.monotonic()
        if "complains" in TRAITS:
            print('Traceback (most recent call last):\n  File "set.py", line 1, in f\nOSError: full', file=sys.stderr)
    elif body["type"] == "generate":
        reply["id"] = max(count, 2)  # The first id is handed out twice.
    elif body["type"] == "add" and not ("forgets" in TRAITS and body["element"] % 5 == 0):
        elements.append(body["element"])
    elif body["type"] == "read":
        is_busy = "batches" in TRAITS and time.monotonic() - began < len(elements) / 2
        reply["value"] = [] if is_busy else elements + ([-1] if "invents" in TRAITS else [])
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)
