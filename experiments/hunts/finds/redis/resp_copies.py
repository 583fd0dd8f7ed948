"""An adapter that needs no model of any command: a key must read the same after a restart, on a replica, and under a new name.

A key is the name of a type and a digit, such as list2. The caller says how to read each type.
"""

import contextlib
import itertools
import math
import re
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import glomers
from resp_client import Connection, Error


class Fact(NamedTuple):
    """A part of a key's state, such as one field of a hash."""

    value: Any
    expiry_ms: float = math.inf


State = dict[str, Fact]


class Reader(NamedTuple):
    commands: list[str]  # KEY stands for the key
    parse: Callable[..., State] | None = None  # gets the replies; by default, each reply is one fact


def expiry(reply: int) -> float:
    return reply if reply >= 0 else math.inf


def pairs(reply: list[Any]) -> dict[str, Any]:
    return dict(zip(reply[::2], reply[1::2]))


def differences(key: str, first: State, second: State, sentence: str) -> list[str]:
    """Leaves out what may have expired between the two reads."""
    now_ms = time.time() * 1000 + 1
    found = []
    for name in sorted(first | second):
        facts = [state.get(name) for state in (first, second)]
        one, other = (fact if fact and fact.expiry_ms > now_ms else None for fact in facts)
        if one != other:
            found.append(f"{key}, {name}: " + sentence.format(*map(describe, facts)))
    return found


def describe(fact: Fact | None) -> str:
    if fact is None:
        return "missing"
    return repr(fact.value) + (f" until {fact.expiry_ms}" if fact.expiry_ms < math.inf else "")


class Copies:
    """Writes take turns, so that the state after each is known. Administrators' commands run concurrently with them."""

    def __init__(self, readers: dict[str, Reader]) -> None:
        self.readers = readers
        self.lock = threading.Lock()
        self.connection: Connection | None = None
        self.markers = itertools.count()
        self.keys: set[str] = set()
        self.acknowledged: dict[str, State] = {}  # lacks the keys of indeterminate writes
        self.stream_ids: dict[str, list[str]] = {}  # the newest comes first
        self.changes: list[str] = []
        self.wrong_copies: list[str] = []

    def serve(self) -> None:
        glomers.serve(self.write, self.administer, self.changed, self.miscopied, self.diverged)

    def write(self, text: str) -> str:
        """Semicolons separate commands, and an underscore is a space. id0 is the newest id of the stream, id1 the one before."""
        keys = sorted({word for word in re.findall(r"[a-z]+\d", text) if word[:-1] in self.readers})
        with self.turn() as primary:
            ids = self.stream_ids.setdefault(keys[0], ["0-1"] * 10)
            commands = re.sub(r"\bid(\d)", lambda match: ids[int(match[1])], text.replace("_", " ")).split(";")
            self.keys.update(keys)
            before = {key: self.acknowledged.pop(key) for key in keys if key in self.acknowledged}
            reply = primary.pipeline(commands)[-1]
            if text.startswith("XADD") and reply and not isinstance(reply, Error):
                ids.insert(0, reply)
            self.acknowledged |= self.read(primary, keys)
            match commands[0].split():
                case "COPY" | "RENAME" as name, source, target, *_ if reply in (1, "OK") and source in before:
                    sentence = f"{{}} in {source}, but {{}} after {name}"
                    self.wrong_copies += differences(target, before[source], self.acknowledged[target], sentence)
            return str(reply)[:80]

    def administer(self, text: str) -> str:
        """The first word names the server."""
        host, commands = text.replace("_", " ").split(maxsplit=1)
        return str(Connection(host).pipeline(commands.split(";"))[-1])

    def changed(self) -> list[str]:
        """Returns what has changed on the primary without a write."""
        with self.turn() as primary:
            self.look_for_changes(primary)
            return self.changes

    def miscopied(self) -> list[str]:
        """Returns how the target of a COPY or RENAME has differed from its source."""
        return self.wrong_copies

    def diverged(self) -> list[str]:
        """Returns what differs on the replica, once it has received a marker that follows all writes."""
        replica = Connection("replica")
        with self.turn() as primary:
            marker = self.mark(primary)
            for delay in 0.01, 0.05, 0.3:
                time.sleep(delay)
                if replica.call("GET marker") == marker:
                    break
            else:
                raise glomers.Failed("the replica is behind")
            first, second = (self.read(server, sorted(self.keys)) for server in (primary, replica))
            if replica.call("GET marker") != marker:
                raise glomers.Failed("the replica has begun a full synchronization")
            sentence = "{} on the primary, but {} on the replica"
            return [line for key in first for line in differences(key, first[key], second[key], sentence)]

    @contextlib.contextmanager
    def turn(self) -> Iterator[Connection]:
        if not self.lock.acquire(timeout=2):
            raise glomers.Failed("an earlier request is still running")
        try:
            if not self.connection:
                self.connection = Connection("primary")
                self.mark(self.connection)  # This write also makes durable what the server has recovered.
                self.look_for_changes(self.connection)
            yield self.connection
        except (OSError, RuntimeError):
            self.connection = None
            raise
        finally:
            self.lock.release()

    def mark(self, primary: Connection) -> str:
        marker = str(next(self.markers))
        primary.call(f"SET marker {marker}")
        return marker

    def look_for_changes(self, primary: Connection) -> None:
        for key, state in self.read(primary, sorted(self.acknowledged)).items():
            self.changes += differences(key, self.acknowledged[key], state, "{} after the last write, but {} later")
            self.acknowledged[key] = state

    def read(self, server: Connection, keys: list[str]) -> dict[str, State]:
        readers = {key: self.readers[key[:-1]] for key in keys}
        commands = [command.replace("KEY", key) for key in keys for command in ["PEXPIRETIME KEY", *readers[key].commands]]
        replies = iter(server.pipeline(commands))
        states: dict[str, State] = {}
        for key, reader in readers.items():
            expiry_ms, *values = answers = list(itertools.islice(replies, 1 + len(reader.commands)))
            if any(isinstance(answer, Error) and answer.startswith(("LOADING", "MASTERDOWN")) for answer in answers):
                raise RuntimeError("the server is not ready")
            if expiry_ms == -2:  # The key does not exist.
                facts = {}
            elif reader.parse and not isinstance(values[0], Error):
                facts = reader.parse(*values)
            else:
                facts = {command.replace(" KEY", ""): Fact(value) for command, value in zip(reader.commands, values)}
            states[key] = {name: Fact(fact.value, min(fact.expiry_ms, expiry(expiry_ms))) for name, fact in facts.items()}
        return states
