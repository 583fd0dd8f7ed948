"""Clients that follow redirections, and count a write as acknowledged once WAIT says that all replicas have it.

The arguments are the shards, such as kv-1,kv-2 kv-3,kv-4.
"""

import contextlib
import sys
import time

import glomers
from kvrocks_controller import SLOTS, Controller, Node, Refused

controller = Controller([shard.split(",") for shard in sys.argv[1:]])
acknowledged: dict[str, set[int]] = {tag: set() for tag in SLOTS}
temporary: dict[str, list[str]] = {tag: [] for tag in SLOTS}
deleted: dict[str, list[str]] = {tag: [] for tag in SLOTS}


def write(tag: str, *words: object) -> None:
    primary, *replicas = controller.owners[tag]
    command = " ".join(map(str, words))
    try:
        Node(primary).replicate(command, len(replicas))
    except Refused as error:
        if not str(error).startswith("MOVED"):
            raise
        Node(str(error).split()[2].partition(":")[0]).replicate(command, len(replicas))


def add(number: int) -> None:
    tag = list(SLOTS)[number % len(SLOTS)]
    command, key = ("SADD", "set") if number % 2 else ("RPUSH", "list")
    write(tag, command, f"{{{tag}}}{key}", number)
    acknowledged[tag].add(number)


def churn(tag: str, number: int) -> None:
    """Creates a key, and deletes an older one."""
    key = f"{{{tag}}}{number}"
    write(tag, "SET", key, "x" * 600)
    temporary[tag].append(key)
    if len(temporary[tag]) > 2:
        oldest = temporary[tag].pop(0)
        write(tag, "DEL", oldest)
        deleted[tag].append(oldest)


def maintain(index: int, command: str) -> None:
    hosts = list(controller.addresses)
    Node(hosts[index % len(hosts)]).call(command)


def numbers(host: str, tag: str) -> list[int]:
    node = Node(host)
    node.call("READONLY")
    return sorted(map(int, node.call("SMEMBERS", f"{{{tag}}}set") + node.call("LRANGE", f"{{{tag}}}list", 0, -1)))


def read() -> list[int]:
    with controller.turn(20):
        return sorted(number for tag, shard in controller.owners.items() for number in numbers(shard[0], tag))


def forgotten(tag: str) -> list[str]:
    """Returns the acknowledged numbers that a reachable node lacks."""
    with controller.turn():
        expected, found = set(acknowledged[tag]), []
        for host in controller.owners[tag]:
            with contextlib.suppress(OSError, Refused):
                if missing := expected - set(numbers(host, tag)):
                    found.append(f"{host} lacks {sorted(missing)}")
        return found


def diverged() -> list[str]:
    """Returns the deleted keys that exist, and what differs on a replica after it has acknowledged a last write."""
    found = []
    with controller.turn(20):
        for tag, (primary, *replicas) in controller.owners.items():
            write(tag, "SET", f"{{{tag}}}marker", time.time())
            if deleted[tag] and (count := Node(primary).call("EXISTS", *deleted[tag])):
                found.append(f"{primary} has {count} deleted keys")
            for replica in replicas:
                if different := set(numbers(primary, tag)) ^ set(numbers(replica, tag)):
                    found.append(f"{primary} and {replica} differ in {sorted(different)}")
    return found


glomers.serve(controller.start, controller.failover, controller.migrate, add, churn, maintain, read, forgotten, diverged)
