"""An HTTP set whose reads take 100 round trips to an echo server. With the argument wedges, they take none,
but get no response after a restart."""
import json
import os
import socket
import sys

FILE = os.environ["GLOMERS_STORAGE"] + "/elements"


def echo(client):
    while client.recv(1):
        client.send(b".")


def serve(client):
    request = client.recv(4096).split()
    if request[:1] == [b"POST"]:
        print(request[1][1:].decode(), file=log, flush=True)
        client.send(b"HTTP/1.0 204 OK\r\n\r\n")
    elif request and is_wedged:
        client.recv(1)
    elif request:
        with socket.create_connection(("db", 8080)) as db:
            for _ in range(0 if "wedges" in sys.argv else 100):
                db.send(b".")
                db.recv(1)
        client.send(b"HTTP/1.0 200 OK\r\n\r\n" + json.dumps([int(line) for line in open(FILE)]).encode())


is_wedged = "wedges" in sys.argv and os.path.exists(FILE)
log = open(FILE, "a")
server = socket.create_server(("", 8080))
while True:
    with server.accept()[0] as connection:
        try:
            (echo if "echo" in sys.argv else serve)(connection)
        except ConnectionError:
            pass
