#!/usr/bin/env python3
"""Saves its set in a new snapshot after each change, and loads the latest one when it starts.

The argument says how it tells which is the latest. Only a counter is correct.
"""
import json
import os
import sys
import time

ORDER = sys.argv[1]
CLOCKS = {"wall-clock": time.time_ns, "monotonic-clock": time.monotonic_ns}
os.chdir(os.environ["GLOMERS_STORAGE"])
latest = max(os.listdir(), key=os.path.getmtime if ORDER == "file-time" else int, default=None)
elements = json.load(open(latest)) if latest else []
for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if request["type"] == "add":
        elements.append(request["element"])
        with open(str(CLOCKS[ORDER]() if ORDER in CLOCKS else len(elements)), "w") as snapshot:
            json.dump(elements, snapshot)
        if "sync" in sys.argv:
            os.sync()
    elif request["type"] == "read":
        body["value"] = elements
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
