"""A set of numbers in a log, served over HTTP.

With the argument "lazy", a start removes the log, and only the next add writes it again. So a crash before that add loses
all numbers.
"""
import os
import socket
import sys

LOG = os.path.join(os.environ["GLOMERS_STORAGE"], "log")

with open(LOG, "a+") as log:
    log.seek(0)
    numbers = log.read().split()
unwritten = []
if sys.argv[1] == "lazy":
    os.remove(LOG)
    unwritten = list(numbers)

server = socket.create_server(("", 8080))
while True:
    with server.accept()[0] as connection:
        try:
            words = connection.recv(4096).decode().split()
            if words and words[1].startswith("/add/"):
                numbers.append(words[1][len("/add/"):])
                with open(LOG, "a") as log:
                    log.write(" ".join([*unwritten, numbers[-1], ""]))
                unwritten = []
            body = f"[{','.join(numbers)}]"
            connection.sendall(f"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        except ConnectionError:
            pass
