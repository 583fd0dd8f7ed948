"""A node that keeps numbers in a single Redis server, and compacts the server's append-only file on request."""

import argparse
import os
import socket

from adapter import Cluster, keep_running, serve

PORT = 6379
parser = argparse.ArgumentParser()
parser.add_argument("--appendfsync", required=True)
options = parser.parse_args()


def ask(cluster: Cluster, command: str) -> list[bytes]:
    """Returns the elements of the reply, if that is an array."""
    with socket.create_connection((cluster.address, PORT)) as connection, connection.makefile("rb") as file:
        connection.sendall(command.encode() + b"\r\n")
        first = file.readline()
        if not first or first.startswith(b"-"):
            raise OSError(first.decode() or "the connection was closed")
        count = int(first[1:]) if first.startswith(b"*") else 0
        return [file.readline() for _ in range(2 * count)][1::2]  # Each element follows a line with its length.


def start(cluster: Cluster) -> None:
    keep_running(
        *("redis-server", "--bind", cluster.address, "--protected-mode", "no", "--dir", cluster.storage),
        *("--save", "", "--appendonly", "yes", "--appendfsync", options.appendfsync),
    )


def is_ready(cluster: Cluster) -> bool:
    ask(cluster, "PING")
    os.sync()  # The test begins with an installation that is durable.
    return True


def add(cluster: Cluster, element: int) -> None:
    ask(cluster, f"SADD numbers {element}")


def read(cluster: Cluster) -> list[int]:
    return sorted(map(int, ask(cluster, "SMEMBERS numbers")))


def rewrite(cluster: Cluster) -> None:
    ask(cluster, "BGREWRITEAOF")


serve(start, is_ready, add, read, rewrite)
