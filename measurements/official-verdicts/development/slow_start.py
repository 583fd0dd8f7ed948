#!/usr/bin/env python3
"""Mistake: It computes for longer than the 10 s that init may take, as a start script that compiles the node does."""
import hashlib
import json
import sys

# The work is fixed, because no clock advances with computation in virtual time. It took 15 CPU seconds on the machine that
# measured the corpus, so a machine that is 1.5 times as fast answers init in time.
ROUNDS = 50_000_000

hashlib.pbkdf2_hmac("sha256", b"warm", b"up", ROUNDS)
for line in sys.stdin:
    m = json.loads(line)
    b = m["body"]
    reply = {"type": b["type"] + "_ok", "in_reply_to": b["msg_id"]}
    if "echo" in b:
        reply["echo"] = b["echo"]
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": reply}), flush=True)
