#!/usr/bin/python3 -S
"""A node for several workloads. The first argument names the way in which it is unusual."""
import json
import sys
import threading
import time

mode = sys.argv[1]
me, peers, started = None, [], time.time()
total, count, logs = 0, 0, {}
lock = threading.Lock()


def send(dest, body):
    with lock:
        print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def retry():
    global count
    count += 1
    send("seq-kv", {"type": "cas", "msg_id": count, "key": "total", "from": 1, "to": 2})


if mode == "slow-start":
    # The clocks of a node stand still while it computes, so it counts the rounds that the test has measured.
    import hashlib

    hashlib.pbkdf2_hmac("sha256", b"warm", b"up", int(sys.argv[2]))

for message in map(json.loads, sys.stdin):
    request, src = message["body"], message["src"]
    kind = request["type"]
    response = {"type": kind + "_ok", "in_reply_to": request.get("msg_id")}
    if kind == "error":
        time.sleep(0.002)
        retry()
    if not src.startswith("c"):
        continue
    if kind == "init":
        me = request["node_id"]
        peers = [node for node in request["node_ids"] if node != me]
        if mode == "second-init-ok":
            send(src, response)
        if mode == "endless-retry":
            retry()
    elif kind == "echo":
        response["echo"] = request["echo"]
    elif kind == "generate":
        count += 1
        response["id"] = f"{me}-{count}"
        for peer in peers if count == 1 else []:
            send(peer, {"type": "hello"})
    elif kind == "add":
        total += request["delta"]
    elif kind == "read":
        response["value"] = total
    elif kind == "send":
        log = logs.setdefault(request["key"], [])
        response["offset"] = len(log)
        log.append([len(log), request["msg"]])
    elif kind == "poll":
        response["msgs"] = {key: logs.get(key, [])[offset:] for key, offset in request["offsets"].items()}
    elif kind == "list_committed_offsets":
        response["offsets"] = {}
    if mode == "many-reads" and kind == "echo" and count == 0:
        for count in range(1, 14_000):
            send("lin-kv", {"type": "read", "msg_id": count, "key": "x"})
            while json.loads(next(sys.stdin))["src"] != "lin-kv":
                pass
    if mode == "late" and time.time() - started > 3:
        threading.Timer(6, send, (src, response)).start()
    elif mode == "threads":
        threading.Thread(target=send, args=(src, response)).start()
    else:
        send(src, response)
