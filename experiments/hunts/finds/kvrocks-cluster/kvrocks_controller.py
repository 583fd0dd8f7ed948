"""The controller that a cluster of Kvrocks needs: it owns the topology, and sends it to each node that has an older one."""

import binascii
import contextlib
import socket
import threading
import time
from collections.abc import Iterator
from typing import Any

import glomers
from resp_client import Connection, Error

SLOTS = {tag: binascii.crc_hqx(tag.encode(), 0) % 16384 for tag in "abc"}  # by the hash tags of the keys


class Refused(Exception):
    """The server has replied with an error."""


class Node:
    def __init__(self, host: str, timeout: float | None = 1.5) -> None:
        self.connection = Connection(host)
        self.connection.socket.settimeout(timeout)

    def call(self, *words: object) -> Any:
        request = f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in map(str, words))
        self.connection.socket.sendall(request.encode())
        reply = self.connection.read()
        if isinstance(reply, Error):
            raise Refused(reply)
        return reply

    def fields(self, *words: str) -> dict[str, str]:
        return {name: value.strip() for name, _, value in (line.partition(":") for line in self.call(*words).splitlines())}

    def redirects(self, key: str) -> bool:
        return str(self.connection.pipeline([f"EXISTS {key}"])[0]).startswith("MOVED")

    def replicate(self, command: str, replicas: int) -> None:
        """Sends WAIT together with the command, since a later WAIT gets its reply only after the next ping."""
        reply, *counts = self.connection.pipeline([command, f"WAIT {replicas} 1000"] if replicas else [command])
        if isinstance(reply, Error):
            raise Refused(reply)
        if replicas and counts != [replicas]:
            raise TimeoutError(f"WAIT has returned {counts[0]}")


def node_id(host: str) -> str:
    return host[-1] * 40


class Controller:
    """Changes of the topology take turns."""

    def __init__(self, shards: list[list[str]]) -> None:
        self.shards = shards  # The first host of each is its primary.
        self.owners = {tag: shards[index % len(shards)] for index, tag in enumerate(SLOTS)}
        self.addresses = {host: socket.gethostbyname(host) for shard in shards for host in shard}
        self.topology = "", 0  # with its version
        self.versions: dict[str, int] = {}
        self.changes = {host: threading.Event() for host in self.addresses}
        self.lock = threading.Lock()

    def start(self) -> None:
        self.publish()
        for host in self.addresses:
            threading.Thread(target=self.watch, args=[host], daemon=True).start()
        time.sleep(0.5)

    def publish(self) -> None:
        lines = []
        for shard in self.shards:
            slots = " ".join(str(SLOTS[tag]) for tag in SLOTS if self.owners[tag] is shard)
            for host in shard:
                role = f"master - {slots}" if host == shard[0] else f"slave {node_id(shard[0])}"
                lines.append(f"{node_id(host)} {self.addresses[host]} 6379 {role}".strip())
        self.topology = "\n".join(lines), self.topology[1] + 1
        print("Topology", self.topology[1], self.owners)
        for change in self.changes.values():
            change.set()

    def watch(self, host: str) -> None:
        while True:
            self.changes[host].wait(5 if self.versions.get(host) == self.topology[1] else 0.5)
            self.changes[host].clear()
            with contextlib.suppress(OSError, Refused):
                node, (nodes, version) = Node(host), self.topology
                if int(node.call("CLUSTERX", "VERSION")) < version:
                    node.call("CLUSTERX", "SETNODEID", node_id(host))
                    node.call("CLUSTERX", "SETNODES", nodes, version)
                self.versions[host] = version

    @contextlib.contextmanager
    def turn(self, timeout: float = 0.2) -> Iterator[None]:
        if not self.lock.acquire(timeout=timeout):
            raise glomers.Failed("the controller is busy")
        try:
            yield
        finally:
            self.lock.release()

    def failover(self, tag: str) -> str:
        """Promotes the reachable replica with the highest sequence number."""
        with self.turn():
            shard, sequences = self.owners[tag], {}
            for host in shard[1:]:
                with contextlib.suppress(OSError, Refused, KeyError):
                    if self.versions.get(host) == self.topology[1]:
                        sequences[host] = int(Node(host).fields("INFO", "keyspace")["sequence"])
            if not sequences:
                raise glomers.Failed("no replica is ready")
            index = shard.index(max(sequences, key=lambda host: sequences[host]))
            shard[:] = shard[index:] + shard[:index]
            self.publish()
            return shard[0]

    def migrate(self, tag: str) -> str:
        """Assigns the slot to the next shard once the source reports success."""
        with self.turn():
            source = self.owners[tag]
            target = self.shards[self.shards.index(source) - 1]
            if any(self.versions.get(host) != self.topology[1] for host in source + target):
                raise glomers.Failed("a node lacks the last topology")
            if not any(self.try_migration(tag, source[0], target[0]) for _ in range(4)):
                raise glomers.Failed("four attempts have failed")
            self.owners[tag] = target
            self.publish()
            return target[0]

    def try_migration(self, tag: str, source: str, target: str) -> bool:
        with contextlib.suppress(OSError, Refused):
            Node(source, timeout=None).call("CLUSTERX", "MIGRATE", SLOTS[tag], node_id(target))
        while True:
            time.sleep(0.5)
            with contextlib.suppress(OSError, Refused):
                node = Node(source)
                if (state := node.fields("CLUSTER", "INFO").get("migrating_state")) != "start":
                    # Without the redirection, the state is that of an earlier migration.
                    return state == "success" and node.redirects(tag)
