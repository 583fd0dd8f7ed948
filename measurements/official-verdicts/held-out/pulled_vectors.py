#!/usr/bin/env python3
"""Oddity: It never pushes, but pulls by version vector in a select loop."""
import json
import os
import select
import time
from typing import Any

INTERVAL = 0.2


class Node:
    def __init__(self) -> None:
        self.name = ""
        self.peers: list[str] = []
        self.logs: dict[str, list[Any]] = {}

    def send(self, dest: str, body: dict[str, Any]) -> None:
        message = {"src": self.name, "dest": dest, "body": body}
        print(json.dumps(message), flush=True)

    def pull(self) -> None:
        if self.peers:
            self.peers.append(self.peers.pop(0))
            have = {origin: len(log) for origin, log in self.logs.items()}
            self.send(self.peers[0], {"type": "pull", "have": have})

    def handle(self, src: str, body: dict[str, Any]) -> None:
        reply = {"type": body["type"] + "_ok"}
        match body["type"]:
            case "pull":
                tails = [(origin, count, self.logs[origin][count:])
                         for origin, count in body["have"].items()
                         if len(self.logs.get(origin, [])) > count]
                if tails:
                    self.send(src, {"type": "tails", "tails": tails})
                return
            case "tails":
                for origin, start, tail in body["tails"]:
                    log = self.logs[origin]
                    log.extend(tail[len(log) - start:])
                return
            case "init":
                self.name = body["node_id"]
                self.logs = {name: [] for name in body["node_ids"]}
                self.peers = [name for name in self.logs if name != self.name]
            case "broadcast":
                self.logs[self.name].append(body["message"])
            case "read":
                distinct = {json.dumps(value, sort_keys=True): value
                            for log in self.logs.values() for value in log}
                reply["messages"] = list(distinct.values())
            case "topology":
                pass
            case _:
                reply = {"type": "error", "code": 10}
        self.send(src, reply | {"in_reply_to": body["msg_id"]})


def main() -> None:
    node = Node()
    rest = b""
    due = time.monotonic()
    while True:
        if time.monotonic() >= due:
            node.pull()
            due = time.monotonic() + INTERVAL
        if select.select([0], [], [], max(0, due - time.monotonic()))[0]:
            if not (chunk := os.read(0, 65536)):
                return
            *lines, rest = (rest + chunk).split(b"\n")
            for line in lines:
                message = json.loads(line)
                node.handle(message["src"], message["body"])


main()
