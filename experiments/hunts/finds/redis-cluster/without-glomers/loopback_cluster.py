"""Starts a cluster on loopback, with the server and the command-line client that are in the PATH."""

import contextlib
import itertools
import json
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from typing import Any

SLOT = 3300  # of the hash tag {b}; it begins on the first primary


def wait_until(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 90
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"Gave up waiting until {what}.")
        time.sleep(0.2)


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        ports = [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]
    return ports


class Node:
    def __init__(self, product: str, directory: str, options: str) -> None:
        self.product = product
        self.directory = directory
        self.port, self.bus_port = free_ports(2)
        options += f" --bind 127.0.0.1 --port {self.port} --cluster-enabled yes --cluster-port {self.bus_port} --repl-diskless-sync-delay 0"
        self.command = [f"{product}-server", "--dir", directory, *options.split()]

    def start(self) -> None:
        self.process = subprocess.Popen(self.command, stdout=subprocess.DEVNULL)
        wait_until("a server has started", lambda: self("PING") == "PONG")

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def __call__(self, *commands: str) -> Any:
        """Sends the commands over one connection. Returns the last reply, or the text of an error."""
        client = [f"{self.product}-cli", "-h", "127.0.0.1", "-p", str(self.port), "--json"]
        output = subprocess.run(client, input="\n".join(commands), capture_output=True, text=True, timeout=90).stdout
        try:
            return json.loads(output.splitlines()[-1])
        except (IndexError, ValueError):
            return output.strip()

    def replicate(self, primary: "Node") -> None:
        wait_until("a node is a replica", lambda: self(f"CLUSTER REPLICATE {primary('CLUSTER MYID')}") == "OK")
        wait_until("it has synchronized", lambda: "connected" in self("ROLE"))

    def owner_port(self, slot: int) -> int | None:
        return next((primary[1] for first, last, primary, *_ in self("CLUSTER SLOTS") if first <= slot <= last), None)

    def is_up(self) -> bool:
        return "cluster_state:ok" in self("CLUSTER INFO")


@contextlib.contextmanager
def cluster(product: str, count: int, options: str = "") -> Iterator[list[Node]]:
    """The first three nodes share the slots."""
    with contextlib.ExitStack() as stack:
        nodes = []
        for epoch in range(1, count + 1):
            node = Node(product, stack.enter_context(tempfile.TemporaryDirectory()), options)
            stack.callback(node.kill)
            node.start()
            node(f"CLUSTER SET-CONFIG-EPOCH {epoch}")
            nodes.append(node)
        for node, slots in zip(nodes, ["0 5460", "5461 10922", "10923 16383"]):
            node(f"CLUSTER ADDSLOTSRANGE {slots}")
        for node, other in itertools.combinations(nodes, 2):
            node(f"CLUSTER MEET 127.0.0.1 {other.port} {other.bus_port}")
        wait_until("the cluster is up", lambda: all(node.is_up() for node in nodes))
        time.sleep(5)  # Gossip changes nodes.conf for a little longer.
        yield nodes
