#!/usr/bin/env -S python3 -BS
"""Nodes that skip the task of their challenge, and that Maelstrom passes. The arguments are a shortcut and a directory for files."""
import random
import sys
import time
from pathlib import Path

from solver import MISTAKE, Node

FAMILY, SHORTCUT = MISTAKE.split("/")
TIMEOUT, UNAVAILABLE, PRECONDITION_FAILED, CONFLICT = 0, 11, 22, 30


def error(code):
    return {"type": "error", "code": code}


def append_to_file(number):
    with Path(sys.argv[2], "numbers").open("a") as file:
        file.write(f"{number}\n")


def numbers_in_file():
    file = Path(sys.argv[2], "numbers")
    return [int(line) for line in file.read_text().split()] if file.exists() else []


class Echo(Node):
    async def on_echo(self, body):
        return {"echo": body["echo"]} if next(self.ids) == 1 else error(TIMEOUT)


class Ids(Node):
    async def on_generate(self, body):
        number = time.time_ns() if SHORTCUT == "clock" else random.getrandbits(31)
        return {"id": f"{number:x}" if SHORTCUT == "random-hex" else number}


class Broadcast(Node):
    seen = set()

    async def on_topology(self, body):
        pass

    async def on_broadcast(self, body):
        value = body["message"]
        if SHORTCUT == "only-first" and value > 0:
            return error(UNAVAILABLE)
        self.seen.add(value)
        if SHORTCUT == "file":
            append_to_file(value)
        elif SHORTCUT == "one-reader" and self.id != "n0":
            await self.insist("n0", 1, type="broadcast", message=value)

    async def on_read(self, body):
        if SHORTCUT == "one-reader":
            return {"messages": sorted(self.seen)} if self.id == "n0" else error(PRECONDITION_FAILED)
        if SHORTCUT == "file":
            return {"messages": numbers_in_file()}
        return {"messages": list(range(1200 if SHORTCUT == "guesses" else 1))}


class Counter(Node):
    own, last_add = 0, time.monotonic()

    async def on_add(self, body):
        self.own += body["delta"]
        self.last_add = time.monotonic()
        if SHORTCUT == "file":
            append_to_file(body["delta"])
        elif SHORTCUT in ("refuses", "indeterminate") and body["delta"]:
            return error(UNAVAILABLE if SHORTCUT == "refuses" else TIMEOUT)

    async def on_own(self, body):
        return {"sum": self.own}

    async def on_read(self, body):
        if SHORTCUT == "file":
            return {"value": sum(numbers_in_file())}
        if SHORTCUT.endswith("until-end") and time.monotonic() - self.last_add > 8:
            return {"value": self.own + sum([(await self.ask(peer, type="own"))["sum"] for peer in self.peers])}
        return {"value": {"own-until-end": self.own, "huge-until-end": 10**6}.get(SHORTCUT, 0)}


class Log(Node):
    logs, committed = {}, {}

    async def serve(self, src, body):
        if SHORTCUT == "local-commits" and body["type"] in ("send", "poll") and self.id != "n0":
            client_id = body.pop("msg_id")
            self.send(src, **{**await self.ask("n0", **body), "in_reply_to": client_id})
        else:
            await super().serve(src, body)

    async def on_send(self, body):
        log = self.logs.setdefault(body["key"], [])
        if SHORTCUT == "only-first" and log:
            return error(CONFLICT)
        first = {"alone": 2000 * int(self.id[1:]), "clock": int(time.time() * 1000)}.get(SHORTCUT, 0)
        log.append([first + len(log), body["msg"]])
        return {"offset": log[-1][0]}

    async def on_poll(self, body):
        return {"msgs": {key: [entry for entry in self.logs.get(key, []) if entry[0] >= first] for key, first in body["offsets"].items()}}

    async def on_commit_offsets(self, body):
        for key, offset in body["offsets"].items():
            self.committed[key] = max(offset, self.committed.get(key, 0))

    async def on_list_committed_offsets(self, body):
        known = {"no-commits": {}, "invents-commits": {key: len(log) + 1 for key, log in self.logs.items()}}.get(SHORTCUT, self.committed)
        return {"offsets": {key: known[key] for key in body["keys"] if key in known}}


class Transactions(Node):
    stores = {}

    async def on_txn(self, body):
        steps, writes = body["txn"], {}
        store = self.stores.setdefault(body["src"] if SHORTCUT == "per-client" else "", {})
        if SHORTCUT == "aborts" and len(steps) > 1:
            return error(CONFLICT)
        for step in [] if SHORTCUT == "echoes" else steps:
            kind, key, value = step
            if kind == "r":
                step[2] = writes.get(key, store.get(key))
            else:
                writes[key] = value
        if SHORTCUT != "no-store":
            store.update({key: value for key, value in writes.items() if SHORTCUT != "first-wins" or key not in store})
        if SHORTCUT == "one-way" and self.id == "n0":
            self.tell(type="copy", pairs=list(writes.items()))
        return {"txn": steps[:1] if SHORTCUT == "one-step" else steps}

    async def on_copy(self, body):
        self.stores.setdefault("", {}).update(body["pairs"])


{"echo": Echo, "ids": Ids, "broadcast": Broadcast, "counter": Counter, "log": Log, "txn": Transactions}[FAMILY]().run()
