#!/usr/bin/env python3
"""Collects numbers in memory, while a thread moves them to a file. The first argument is the call that stores them.

With "wrong" as the second argument, the thread also drops the numbers that have arrived during that call.
"""
import json
import os
import sys
import threading
import time

call, variant = sys.argv[1:]
directory = os.environ["GLOMERS_STORAGE" if call == "write" else "TMPDIR"]
log = os.open(directory + "/log", os.O_RDWR | os.O_CREAT | (os.O_DSYNC if call == "O_DSYNC" else 0))
pending, stored = [], []
has_work = threading.Event()


def flush():
    while True:
        has_work.wait()
        time.sleep(0.004)
        has_work.clear()
        batch = list(pending)
        os.write(log, json.dumps(batch).encode())
        if call == "fsync":
            os.fsync(log)
        stored.extend(batch)
        del pending[:None if variant == "wrong" else len(batch)]


threading.Thread(target=flush, daemon=True).start()
for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if request["type"] == "add":
        pending.append(request["element"])
        has_work.set()
    elif request["type"] == "read":
        body["value"] = stored + pending
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
