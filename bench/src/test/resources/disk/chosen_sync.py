#!/usr/bin/env python3
"""Writes each number to a file, and acknowledges it after the sync that the argument names."""
import ctypes
import json
import os
import sys

libc = ctypes.CDLL(None)
os.chdir(os.environ["GLOMERS_STORAGE"])
log = os.open("log", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
SYNCS = {
    "syncfs-of-storage": lambda: libc.syncfs(os.open(".", os.O_RDONLY)),
    "syncfs-of-shm": lambda: libc.syncfs(os.open("/dev/shm", os.O_RDONLY)),
    "syncfs-of-pipe": lambda: libc.syncfs(os.pipe()[0]),
    "fsync-of-path": lambda: libc.fsync(os.open("log", os.O_PATH)),
}
for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if request["type"] == "add":
        os.write(log, b"%d\n" % request["element"])
        SYNCS[sys.argv[1]]()
    elif request["type"] == "read":
        body["value"] = [int(word) for word in open("log")]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
