"""Forms a cluster of Redis or Valkey, routes commands to the owner of a slot, and does what an operator does."""

import binascii
import contextlib
import itertools
import os
import socket
import time
from collections.abc import Iterator
from typing import Any

import glomers
from resp_client import Connection, Error
from resp_copies import pairs

NODES = os.environ["SERVERS"].split(",")
IS_VALKEY = os.environ["PRODUCT"] == "valkey"
SHARDS = [NODES[first::3] for first in range(min(3, len(NODES)))]  # The fourth node replicates the first, and so on.
SLOTS = {tag: binascii.crc_hqx(tag.encode(), 0) % 16384 for tag in "abcd"}  # by hash tag
TCP_USER_TIMEOUT = 18  # Linux's number of this socket option, which older type stubs lack

idle: dict[str, list[Connection]] = {node: [] for node in NODES}
owners = dict.fromkeys(SLOTS, NODES[0])
other_nodes = itertools.cycle(NODES)


class InlineConnection(Connection):
    """Inline commands avoid a known bug of Valkey, which forgets a half-parsed command behind a blocked one."""

    def __init__(self, node: str) -> None:
        super().__init__(node)
        # Without this timeout, a retransmission could come minutes after a long power failure has ended.
        self.socket.setsockopt(socket.IPPROTO_TCP, TCP_USER_TIMEOUT, 5000)

    def pipeline(self, commands: list[str]) -> list[Any]:
        self.socket.sendall("".join(f"{command}\r\n" for command in commands).encode())
        return [self.read() for _ in commands]


@contextlib.contextmanager
def connected(node: str) -> Iterator[Connection]:
    try:
        connection = idle[node].pop() if idle[node] else InlineConnection(node)
        yield connection
        idle[node].append(connection)
    except OSError:
        idle[node].clear()
        raise


def call(node: str, command: str) -> Any:
    with connected(node) as connection:
        return connection.call(command)


def insist(node: str, command: str) -> Any:
    """Repeats an idempotent command until it succeeds."""
    while True:
        try:
            return call(node, command)
        except (OSError, RuntimeError):
            time.sleep(0.3)


def info(node: str, command: str) -> dict[str, str]:
    return dict(line.split(":", 1) for line in call(node, command).splitlines() if ":" in line)


def shard_of(node: str) -> list[str]:
    return SHARDS[NODES.index(node) % 3]


def member(shard: int, role: str) -> str:
    for node in SHARDS[(shard - 1) % len(SHARDS)]:
        with contextlib.suppress(OSError):
            if call(node, "ROLE")[0] == role:
                return node
    raise glomers.Failed(f"the shard has no {role}")


def owner(tag: str) -> str:
    """Follows redirections with a read, so that no write is ever repeated."""
    for _ in range(3):
        node = owners[tag]
        try:
            with connected(node) as connection:
                [reply] = connection.pipeline([f"EXISTS {tag}"])
        except OSError as error:
            reply = Error(error)
        if not isinstance(reply, Error):
            return node
        named = reply.split()[-1].split(":")[0]
        owners[tag] = named if named in NODES else next(other_nodes)
    raise glomers.Failed(reply)


def form() -> None:
    for index, (primary, *_) in enumerate(SHARDS):
        call(primary, f"CLUSTER ADDSLOTSRANGE {index * 16384 // len(SHARDS)} {(index + 1) * 16384 // len(SHARDS) - 1}")
    for epoch, node in enumerate(NODES, 1):
        call(node, f"CLUSTER SET-CONFIG-EPOCH {epoch}")
    for node, other in itertools.combinations(NODES, 2):
        call(node, f"CLUSTER MEET {other} 6379")
    for primary, *replicas in SHARDS:
        for replica in replicas:
            insist(replica, f"CLUSTER REPLICATE {call(primary, 'CLUSTER MYID')}")
    time.sleep(2)
    while unhealthy():
        time.sleep(0.5)


def migrate(tag: str, shard: int) -> str:
    """Begins an atomic migration of the tag's slot."""
    source, target, slot = owner(tag), member(shard, "master"), SLOTS[tag]
    if source == target:
        raise glomers.Failed("the shard has this slot")
    if IS_VALKEY:
        if any(task["operation"] == other for node, other in [(source, "IMPORT"), (target, "EXPORT")] for task in migrations(node)):
            raise glomers.Failed("a node would import and export at once, which risks a known crash")
        call(source, f"CLUSTER MIGRATESLOTS SLOTSRANGE {slot} {slot} NODE {call(target, 'CLUSTER MYID')}")
    else:
        call(target, f"CLUSTER MIGRATION IMPORT {slot} {slot}")
    return f"from {name(source)} to {name(target)}"


def administer(number: int, command: str) -> str:
    return str(call(NODES[(number - 1) % len(NODES)], command.replace("_", " ")))


def failover(shard: int) -> str:
    if len(NODES) == len(SHARDS):
        return "no replicas"
    replica = member(shard, "slave")
    call(replica, "CLUSTER FAILOVER")
    return name(replica)


def name(node: str) -> str:
    return f"db-{NODES.index(node) + 1}"


def migrations(node: str) -> list[dict[str, Any]]:
    """Returns those that have not ended."""
    tasks = map(pairs, call(node, "CLUSTER GETSLOTMIGRATIONS" if IS_VALKEY else "CLUSTER MIGRATION STATUS ALL"))
    return [task for task in tasks if task["state"] not in ("success", "completed", "failed", "cancelled", "canceled")]


def unhealthy() -> list[str]:
    """Returns what should not last once all faults have ended."""
    found, views = [], {}
    for node in NODES:
        if info(node, "CLUSTER INFO")["cluster_state"] != "ok":
            found.append(f"{name(node)} says that the cluster is down")
        replication = info(node, "INFO replication")
        if replication.get("master_link_status") == "down":
            found.append(f"{name(node)} does not replicate")
        if replication.get("master_host", node) not in shard_of(node):
            found.append(f"{name(node)} has left its shard")
        found += [f"{name(node)} has an unfinished {task['operation']}: {task['state']}" for task in migrations(node)]
        views[node] = [(first, last, primary[2]) for first, last, primary, *_ in call(node, "CLUSTER SLOTS")]
    return found + [f"db-1 and {name(node)} disagree about the slots" for node in NODES if views[node] != views[NODES[0]]]
