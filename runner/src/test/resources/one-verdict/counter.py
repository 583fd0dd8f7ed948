#!/usr/bin/env python3
"""A counter with a planted bug: counter.py stdio|http|front BUG.

With stdio it speaks Maelstrom's protocol, and with http it serves HTTP. A front passes each request to the host "store".
"""
import _thread
import json
import os
import socket
import sys
import time

kind, bug = sys.argv[1:3]
lock = _thread.allocate_lock()
total = 0
counts = {"add": 0, "read": 0}
start = time.monotonic()


def add(delta):
    global total
    if bug == "crash":
        os._exit(3)
    lock.acquire()
    total += 0 if bug == "forget" else delta
    if bug != "deadlock":
        lock.release()


def read():
    with lock:
        return total


def mistake(function):
    """What goes wrong with this request. A bug X-adds affects each add, and X-some every other one."""
    if function not in counts:
        return None
    counts[function] += 1
    if bug == "exit-late" and time.monotonic() - start > 2:
        sys.exit(0)
    if bug == "kill-thread" and counts[function] == 1:
        _thread.start_new_thread(lambda: 1 / 0, ())
    action, _, scope = bug.partition("-")
    is_affected = function == ("read" if action == "garble" else "add")
    return action if is_affected and (scope == "adds" or scope == "some" and counts[function] % 2 == 0) else None


def ask_store(request):
    with socket.create_connection(("store", 8080)) as store:
        store.sendall(request)
        return store.recv(4096)


def respond(request):
    words = request.split()
    wrong = mistake("add" if words[0] == b"POST" else "read" if words[1] != b"/" else "ready")
    if wrong == "ignore":
        return b""
    if wrong in ("throw", "refuse"):
        return b"HTTP/1.1 %d No\r\nConnection: close\r\nContent-Length: 0\r\n\r\n" % (500 if wrong == "throw" else 403)
    if wrong == "garble":
        body = b"many"
    elif words[0] == b"POST":
        add(int(words[1].split(b"/")[2]))
        body = b"0"
    else:
        body = b"0" if words[1] == b"/" else b"%d" % read()
    return b"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body)


def serve_http():
    with socket.create_server(("", 8080)) as server:
        while True:
            with server.accept()[0] as client:
                request = client.recv(4096)
                try:
                    if request:
                        client.sendall(ask_store(request) if kind == "front" else respond(request))
                except OSError:
                    pass  # The store or the client is gone.


def serve_stdio():
    for line in sys.stdin:
        message = json.loads(line)
        body = message["body"]
        if bug == "babble" and time.monotonic() - start > 5:
            print("This is no message.", flush=True)
        reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        wrong = mistake(body["type"])
        if wrong == "ignore":
            continue
        if wrong in ("throw", "refuse"):
            reply.update(type="error", code=13 if wrong == "throw" else 11, text="index out of range")
        elif wrong == "garble":
            reply["value"] = "many"
        elif body["type"] == "add":
            add(body["delta"])
        elif body["type"] == "read":
            reply["value"] = read()
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)


serve_stdio() if kind == "stdio" else serve_http()
