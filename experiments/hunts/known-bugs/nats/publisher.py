"""The operations of nats-cluster.yaml, which keep numbers in a stream."""

import base64
import contextlib
import itertools
import json
import os
import socket
import time
from typing import Any

import glomers

NOT_FOUND = 404
servers = itertools.cycle("abc")


class Missing(OSError):
    """JetStream does not have the stream or the message."""


class Connection:
    """Speaks NATS' text protocol with the server whose turn it is."""

    def __init__(self) -> None:
        with socket.create_connection((next(servers), 4222), timeout=1) as connection:
            self.stream = connection.makefile("rwb")
        self.inbox = "inbox." + os.urandom(8).hex()
        self.stream.write(f'CONNECT {{"verbose":false}}\r\nSUB {self.inbox} 1\r\n'.encode())

    def request(self, subject: str, payload: object) -> Any:
        text = json.dumps(payload)
        self.stream.write(f"PUB {subject} {self.inbox} {len(text)}\r\n{text}\r\n".encode())
        self.stream.flush()
        for line in self.stream:
            if line.startswith(b"PING"):
                self.stream.write(b"PONG\r\n")
            elif line.startswith(b"MSG"):
                response = json.loads(self.stream.read(int(line.split()[-1])))
                if error := response.get("error"):
                    raise Missing(error) if error["code"] == NOT_FOUND else OSError(error)
                return response
        raise OSError("the connection was closed")

    def close(self) -> None:
        self.stream.close()


def create_stream() -> None:
    """Retries until the servers have elected a leader."""
    while True:
        with contextlib.suppress(OSError), contextlib.closing(Connection()) as server:
            server.request("$JS.API.STREAM.CREATE.numbers", {"name": "numbers", "storage": "file", "num_replicas": 3})
            return
        time.sleep(0.5)


def add(server: Connection, number: int) -> None:
    server.request("numbers", number)


def read(server: Connection) -> list[int]:
    try:
        last = server.request("$JS.API.STREAM.INFO.numbers", {})["state"]["last_seq"]
    except Missing:
        return []
    numbers = []
    for position in range(1, last + 1):
        with contextlib.suppress(Missing):
            message = server.request("$JS.API.STREAM.MSG.GET.numbers", {"seq": position})["message"]
            numbers.append(int(base64.b64decode(message["data"])))
    return numbers


create_stream()
glomers.serve(add, read, connect=Connection)
