#!/usr/bin/env python3
"""Stores each number that is posted as a path. With the argument "wrong", it responds before it syncs."""
import json
import os
import socket
import sys

log = open(os.environ["GLOMERS_STORAGE"] + "/log", "a+b", buffering=0)
server = socket.create_server(("", 8080))
while True:
    with server.accept()[0] as client:
        request = client.recv(4096).split()
        if not request:
            continue
        if request[0] == b"POST":
            log.write(request[1][1:] + b"\n")
        if sys.argv[1] != "wrong":
            os.fsync(log.fileno())
        log.seek(0)
        body = json.dumps([int(word) for word in log.read().split()]).encode()
        client.sendall(b"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))
        os.fsync(log.fileno())
