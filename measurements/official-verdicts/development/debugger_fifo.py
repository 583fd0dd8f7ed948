#!/usr/bin/env python3
"""Oddity: Like .NET, it has a thread that waits for a debugger at a FIFO, unless diagnostics are off."""
import json
import os
import sys
import tempfile
import threading
from typing import Any

me = ""

if os.environ.get("DOTNET_EnableDiagnostics") != "0":
    pipe = os.path.join(tempfile.mkdtemp(), "clr-debug-pipe-%d-1-in" % os.getpid())
    os.mkfifo(pipe)
    threading.Thread(target=os.open, args=(pipe, os.O_RDONLY), daemon=True).start()


def send(dest: str, body: dict[str, Any]) -> None:
    sys.stdout.write(json.dumps({"src": me, "dest": dest, "body": body}) + "\n")
    sys.stdout.flush()


for line in sys.stdin:
    message = json.loads(line)
    body, me = message["body"], message["dest"]
    send(message["src"], {**body, "type": body["type"] + "_ok", "in_reply_to": body["msg_id"]})
