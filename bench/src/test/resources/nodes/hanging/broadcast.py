#!/usr/bin/env python3
"""A broadcast node with a thread for each request. With the argument leak, it
keeps its lock when it receives a value twice. With slow, each read holds the
lock for longer than a client waits."""
import json
import sys
import threading
import time

lock, output = threading.Lock(), threading.Lock()
seen, neighbours = [], []


def send(source, destination, body):
    message = {"src": source, "dest": destination, "body": body}
    with output:
        print(json.dumps(message), flush=True)


def remember(value):
    lock.acquire()
    if value in seen:
        if sys.argv[1] != "leak":
            lock.release()
        return False
    seen.append(value)
    lock.release()
    return True


def handle(request):
    me, body, reply = request["dest"], request["body"], {}
    if body["type"] == "topology":
        neighbours.extend(body["topology"][me])
    elif body["type"] == "read":
        with lock:
            time.sleep(6 if sys.argv[1] == "slow" else 0)
            reply["messages"] = list(seen)
    elif body["type"] == "broadcast" and remember(body["message"]):
        gossip = {"type": "broadcast", "message": body["message"]}
        for neighbour in neighbours:
            send(me, neighbour, gossip)
    if "msg_id" in body:
        reply.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
        send(me, request["src"], reply)


for line in sys.stdin:
    threading.Thread(target=handle, args=[json.loads(line)]).start()
