#!/usr/bin/env python3
"""Appends each number to a log, as a line of several pages.

The first argument names the call. With the argument repair, a start removes an incomplete last line.
"""
import json
import os
import sys

os.chdir(os.environ["GLOMERS_STORAGE"])
CALL = sys.argv[1]
log = os.open("log", os.O_WRONLY | os.O_CREAT | (os.O_APPEND if CALL == "write" else 0))
print("size", os.path.getsize("log"), file=sys.stderr)
if "repair" in sys.argv:
    os.ftruncate(log, open("log").read().rfind("\n") + 1)
os.lseek(log, 0, os.SEEK_END)
CALLS = {
    "write": lambda record: os.write(log, record),
    "writev": lambda record: os.writev(log, [record[:10], record[10:]]),
    "pwrite": lambda record: os.pwrite(log, record, os.path.getsize("log")),
}
for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if request["type"] == "add":
        CALLS[CALL](b"%-9999d\n" % request["element"])
        os.fsync(log)
    elif request["type"] == "read":
        body["value"] = [int(record.split()[0]) for record in open("log")]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
