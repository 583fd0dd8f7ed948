#!/usr/bin/env python3
"""n1 subscribes to the numbers that n0 gets. Only with the argument keepalive does it notice a dead connection."""
import contextlib
import json
import socket
import sys
import threading
import time

elements, subscribers = [], []


def publish():
    server = socket.create_server(("", 7000))
    while True:
        subscribers.append(server.accept()[0])


def subscribe():
    while True:
        with contextlib.suppress(OSError), socket.create_connection(("n0", 7000)) as connection:
            connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, "keepalive" in sys.argv)
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, 1)
            for number in connection.makefile():
                elements.append(int(number))
        time.sleep(0.1)


for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if request["type"] == "init":
        threading.Thread(target=publish if message["dest"] == "n0" else subscribe).start()
    elif request["type"] == "add":
        for subscriber in subscribers:
            with contextlib.suppress(OSError):
                subscriber.send(b"%d\n" % request["element"])
    elif request["type"] == "read":
        body["value"] = elements
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
