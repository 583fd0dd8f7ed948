"""Serves the requests of both clusters. It needs no model of any command: a key may change only when a client writes it.

A write counts as acknowledged only if WAITAOF says that every node of its shard has synced it.
"""

import contextlib
import itertools
import re
import threading
from collections.abc import Iterator
from typing import Any, NamedTuple

import glomers
import slot_cluster as cluster
from resp_client import Connection, Error
from resp_copies import Fact, State, differences, expiry, pairs

FIELDS = "f1 f2 f3 f4"
MISSING = -2  # in place of a time of expiry
READS = {
    "string": ["GET KEY"],
    "list": ["LRANGE KEY 0 -1"],
    "set": ["SORT_RO KEY ALPHA"],
    "blob": ["BITCOUNT KEY"],
    "hash": [f"HPEXPIRETIME KEY FIELDS 4 {FIELDS}", f"HMGET KEY {FIELDS}"],
    "stream": ["XINFO STREAM KEY FULL COUNT 0"],
}
KEY_NAME = re.compile(rf"(?:{'|'.join(READS)})\d")


class Key(NamedTuple):
    tag: str
    name: str  # a type and a digit, such as list2

    def __str__(self) -> str:
        return f"{{{self.tag}}}{self.name}"


turns = {tag: threading.Lock() for tag in cluster.SLOTS}
written: set[Key] = set()
acknowledged: dict[Key, State] = {}  # lacks the keys of indeterminate writes
changes: list[str] = []


@contextlib.contextmanager
def turn(tag: str) -> Iterator[tuple[str, Connection]]:
    """The requests for a slot take turns, so that the state after each is known."""
    if not turns[tag].acquire(timeout=0.5):
        raise glomers.Failed("an earlier request is still running")
    try:
        node = cluster.owner(tag)
        with cluster.connected(node) as server:
            yield node, server
    finally:
        turns[tag].release()


def send(server: Connection, commands: list[str]) -> list[Any]:
    """Raises the errors that say that the server does not serve the slot."""
    replies = server.pipeline(commands)
    for reply in replies:
        if isinstance(reply, Error) and not reply.startswith(("ERR", "NOGROUP", "BUSYGROUP")):
            raise RuntimeError(reply)
    return replies


def commit(node: str, server: Connection, command: str) -> None:
    replicas = len(cluster.shard_of(node)) - 1
    # A replica reports its offsets before it syncs, so without WAIT, it would report the sync only a second later.
    *_, copies = send(server, [command, f"WAIT {replicas} 300", f"WAITAOF 1 {replicas} 300"])
    if copies != [1, replicas]:
        raise RuntimeError(f"WAITAOF has returned {copies}")


def parse(kind: str, replies: list[Any]) -> State:
    if kind == "hash":  # In its last millisecond, a field can have a value but no time of expiry.
        return {field: Fact(value, expiry(at)) for field, at, value in zip(FIELDS.split(), *replies) if value and at != MISSING}
    if kind == "stream" and not isinstance(replies[0], Error):
        stream = pairs(replies[0])
        facts = {name: Fact(stream[name]) for name in ("entries", "last-generated-id")}
        for group in map(pairs, stream["groups"]):
            facts[group["name"]] = Fact([group["last-delivered-id"], *(entry[:2] for entry in group["pending"])])
        return facts
    return {"value": Fact(replies[0])}


def states(server: Connection, keys: list[Key]) -> dict[Key, State]:
    reads = {key: ["PEXPIRETIME KEY", *READS[key.name[:-1]]] for key in keys}
    replies = iter(send(server, [command.replace("KEY", str(key)) for key in keys for command in reads[key]]))
    found = {}
    for key in keys:
        expiry_ms, *values = itertools.islice(replies, len(reads[key]))
        facts = {} if expiry_ms == MISSING else parse(key.name[:-1], values)
        found[key] = {name: Fact(fact.value, min(fact.expiry_ms, expiry(expiry_ms))) for name, fact in facts.items()}
    return found


def compare(first: dict[Key, State], second: dict[Key, State], sentence: str) -> list[str]:
    return [line for key in first if key in second for line in differences(str(key), first[key], second[key], sentence)]


def keys_of(tag: str) -> list[Key]:
    return sorted(key for key in written if key.tag == tag)


def write(text: str) -> str:
    """The text begins with a hash tag. Semicolons separate commands, and an underscore is a space."""
    tag, commands = text.replace("_", " ").split(maxsplit=1)
    keys = [Key(tag, name) for name in sorted(set(KEY_NAME.findall(commands)))]
    with turn(tag) as (node, server):
        before = states(server, keys)
        expected = {key: acknowledged.pop(key) for key in keys if key in acknowledged}
        written.update(keys)
        reply = send(server, KEY_NAME.sub(rf"{{{tag}}}\g<0>", commands).split(";"))[-1]
        after = states(server, keys)
        commit(node, server, f"INCR {{{tag}}}marker")
        changes.extend(compare(expected, before, "{} after the last write, but {} later"))
        acknowledged.update(after)
        return str(reply)[:80]


def add(element: str) -> None:
    """The element begins with its hash tag."""
    with turn(element[0]) as (node, server):
        commit(node, server, f"RPUSH {{{element[0]}}}elements {element.replace(' ', '_')}")


def read() -> list[str]:
    elements = []
    for tag in cluster.SLOTS:
        with turn(tag) as (_, server):
            elements += server.call(f"LRANGE {{{tag}}}elements 0 -1")
    return [element.replace("_", " ") for element in elements]


def changed() -> list[str]:
    """Returns what has changed without a write."""
    found = list(changes)
    for tag in cluster.SLOTS:
        with turn(tag) as (_, server):
            found += compare(acknowledged, states(server, keys_of(tag)), "{} after the last write, but {} at the end")
    return found


def diverged() -> list[str]:
    """Returns what differs on a replica that has acknowledged all writes."""
    found = []
    for tag in cluster.SLOTS:
        with turn(tag) as (node, server):
            commit(node, server, f"INCR {{{tag}}}marker")
            for other in cluster.shard_of(node):
                if other != node:
                    replica = Connection(other)
                    replica.call("READONLY")
                    sentence = f"{{}} on {cluster.name(node)}, but {{}} on its replica"
                    found += compare(states(server, keys_of(tag)), states(replica, keys_of(tag)), sentence)
    return found


def misplaced() -> list[str]:
    """Returns where KEYS lists a slot of another shard, or hides one of the node's own."""
    found = []
    for tag in cluster.SLOTS:
        with turn(tag) as (owner, server):
            commit(owner, server, f"INCR {{{tag}}}marker")
            for node in cluster.NODES:
                keys = cluster.call(node, f"KEYS ?{tag}}}*")
                if bool(keys) != (node in cluster.shard_of(owner)):
                    found.append(f"{cluster.name(node)} lists {len(keys)} keys of {{{tag}}}, which {cluster.name(owner)} owns")
    return found


OPERATIONS = cluster.form, cluster.migrate, cluster.failover, cluster.administer, cluster.unhealthy
glomers.serve(write, add, read, changed, diverged, misplaced, *OPERATIONS)
