"""Starts nodes of a Kvrocks cluster on loopback. Each syncs every write, and ends with the program."""

import atexit
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from resp_client import Connection

SLOT = 15495  # of the keys with the hash tag {a}


def wait_until(condition: Callable[[], object], what: str) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"Waited in vain until {what}.")
        time.sleep(0.05)


class Server:
    def __init__(self, digit: int) -> None:
        self.id = str(digit) * 40
        self.directory = Path(tempfile.mkdtemp())
        atexit.register(shutil.rmtree, self.directory)
        with socket.create_server(("127.0.0.1", 0)) as unused:
            self.port = unused.getsockname()[1]

    def start(self, *wrapper: str) -> "Server":
        """A wrapper must leave the server as our own child, as strace -D does, so that kill reaches it."""
        settings = f"--bind 127.0.0.1 --port {self.port} --cluster-enabled yes --use-rsid-psync yes --rocksdb.write_options.sync yes"
        self.process = subprocess.Popen([*wrapper, "kvrocks", *settings.split(), "--dir", str(self.directory)], stdout=subprocess.DEVNULL)
        atexit.register(self.kill)
        wait_until(self.is_listening, "Kvrocks listens")
        self.call("CLUSTERX", "SETNODEID", self.id)
        return self

    def is_listening(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()

    def call(self, *words: object) -> Any:
        connection = Connection("127.0.0.1", self.port)
        connection.socket.sendall((f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in map(str, words))).encode())
        return connection.read()

    def migrate(self, target: "Server") -> str:
        """Returns the state in which the migration has ended."""
        wait_until(lambda: self.call("CLUSTERX", "MIGRATE", SLOT, target.id) == "OK", "the migration begins")
        wait_until(lambda: "migrating_state: start" not in self.call("CLUSTER", "INFO"), "the migration ends")
        return self.call("CLUSTER", "INFO").partition("migrating_state: ")[2].split()[0]


def form_cluster(source: Server, target: Server, target_port: int) -> None:
    """The source has the slot, and reaches the target at the given port."""
    nodes = f"{source.id} 127.0.0.1 {source.port} master - 1-16383\n{target.id} 127.0.0.1 {target_port} master - 0"
    for server in source, target:
        assert server.call("CLUSTERX", "SETNODES", nodes, 1) == "OK"


def assign_slot(server: Server, owner: Server) -> None:
    assert server.call("CLUSTERX", "SETSLOT", SLOT, "NODE", owner.id, 2) == "OK"
