"""Shared code of the adapters that start their own server, and pass the requests of clients on to it."""

import contextlib
import functools
import os
import shutil
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from typing import Any

import glomers

Body = dict[str, Any]
# These are Maelstrom's codes of definite errors.
TEMPORARILY_UNAVAILABLE, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, TXN_CONFLICT = 11, 20, 22, 30
TIMEOUT = 0.9  # seconds; then it is too late for the client of the test
LONGEST_START = 9  # seconds; the bench waits for 10
PACKAGES = {"etcd": "etcd-server", "postgres": "postgresql"}  # others are named like their program


class Cluster:
    """The nodes of a test, as this one sees them."""

    def __init__(self, me: str, nodes: list[str]) -> None:
        others = [node for node in nodes if node != me]
        # Maelstrom gives no addresses, but its container knows the names of nodes.
        own = os.environ.get("GLOMERS_ADDRESS") or socket.gethostbyname(me)
        peers = os.environ.get("GLOMERS_PEERS")
        self.me = me
        self.first = nodes[0]  # the node that founds the cluster
        self.address = own
        self.addresses = dict(zip(nodes, nodes)) | dict(zip(others, peers.split(",") if peers else others)) | {me: own}
        self.storage = os.environ.get("GLOMERS_STORAGE", f"/tmp/{me}")
        os.makedirs(self.storage, exist_ok=True)


def require(program: str) -> None:
    if not shutil.which(program):
        package = PACKAGES.get(program, program)
        sys.exit(f"{program} is missing. On Debian and Ubuntu, install it with: sudo apt-get install {package}")


def keep_running(*command: str) -> None:
    """Starts a server, and again a second after it has ended, as systemd would."""
    require(command[0])

    def supervise() -> None:
        while True:
            subprocess.run(command, stdout=sys.stderr)
            time.sleep(1)

    threading.Thread(target=supervise, daemon=True).start()


def await_cluster(is_ready: Callable[[Cluster], bool], cluster: Cluster) -> None:
    """Faults begin with the first request, and shall find a cluster."""
    end = time.monotonic() + LONGEST_START
    while time.monotonic() < end:
        with contextlib.suppress(Exception):  # Each driver has its own errors for a server that has not started.
            if is_ready(cluster):
                return
        time.sleep(0.1)


def serve(start: Callable[[Cluster], object], is_ready: Callable[[Cluster], bool], *functions: Callable[..., Any]) -> None:
    """Starts the server, and gives the functions to glomers.serve. Each gets the cluster as its first argument."""
    cluster: Cluster

    def init(node_id: str, node_ids: list[str]) -> None:
        nonlocal cluster
        cluster = Cluster(node_id, node_ids)
        is_new = not os.listdir(cluster.storage)
        start(cluster)
        if is_new:
            await_cluster(is_ready, cluster)

    def with_cluster(function: Callable[..., Any]) -> Callable[..., Any]:
        @functools.wraps(function)
        def call(*arguments: Any, **fields: Any) -> Any:
            try:
                return function(cluster, *arguments, **fields)
            except ConnectionRefusedError as error:
                raise glomers.Failed(error, TEMPORARILY_UNAVAILABLE) from error  # The server does not know of the request.

        return call

    glomers.serve(init, *map(with_cluster, functions))
