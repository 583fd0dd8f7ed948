#!/usr/bin/env python3
"""An echo server that behaves as if it had loaded Antithesis' SDKs: it prints their notices and truncates their file.

With the argument "breaks", it breaks an assertion as soon as it has restarted.
"""
import json
import os
import sys

path = os.environ["ANTITHESIS_SDK_LOCAL_OUTPUT"]
is_restarted = os.path.exists(path) and os.path.getsize(path) > 0
log = open(path, "w")
print('Assertion output will be sent to: "%s"\n' % path)
print("Failed to load libvoidstar at /usr/lib/libvoidstar.so, falling back...")
holds = not (is_restarted and "breaks" in sys.argv)
claim = {"hit": True, "must_hit": True, "assert_type": "always", "message": "recovers", "condition": holds}
print(json.dumps({"antithesis_assert": claim}), file=log, flush=True)
for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "echo":
        answer["echo"] = body["echo"]
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": answer}), flush=True)
