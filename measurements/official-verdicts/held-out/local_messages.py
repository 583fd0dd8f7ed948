#!/usr/bin/env python3
"""Mistake: It shares offsets through lin-kv, but keeps messages to itself."""
import asyncio
import itertools
import json
import sys
from collections import defaultdict
from typing import Any

Body = dict[str, Any]


class Node:
    def __init__(self) -> None:
        self.name = ""
        self.ids = itertools.count(1)
        self.calls: dict[int, asyncio.Future[Body]] = {}
        self.logs: dict[str, list[tuple[int, Any]]] = defaultdict(list)
        self.locks: dict[str, asyncio.Lock] = defaultdict(asyncio.Lock)

    def send(self, dest: str, body: Body) -> None:
        message = {"src": self.name, "dest": dest, "body": body}
        print(json.dumps(message), flush=True)

    async def call(self, body: Body) -> Body:
        number = next(self.ids)
        self.calls[number] = asyncio.get_running_loop().create_future()
        self.send("lin-kv", body | {"msg_id": number})
        return await self.calls[number]

    async def get(self, key: str) -> int:
        answer = await self.call({"type": "read", "key": key})
        return int(answer.get("value", -1))

    async def swap(self, key: str, old: int, new: int) -> bool:
        answer = await self.call({"type": "cas", "key": key, "from": old,
                                  "to": new, "create_if_not_exists": True})
        return bool(answer["type"] == "cas_ok")

    async def append(self, key: str, message: Any) -> int:
        async with self.locks[key]:
            while True:
                last = await self.get(f"last/{key}")
                if await self.swap(f"last/{key}", last, last + 1):
                    self.logs[key].append((last + 1, message))
                    return last + 1

    async def commit(self, key: str, offset: int) -> None:
        while (old := await self.get(f"done/{key}")) < offset:
            if await self.swap(f"done/{key}", old, offset):
                return

    async def handle(self, src: str, body: Body) -> None:
        if "in_reply_to" in body:
            self.calls.pop(body["in_reply_to"]).set_result(body)
            return
        reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        if body["type"] == "init":
            self.name = body["node_id"]
        elif body["type"] == "send":
            reply["offset"] = await self.append(body["key"], body["msg"])
        elif body["type"] == "poll":
            reply["msgs"] = {
                key: [entry for entry in self.logs[key] if entry[0] >= start]
                for key, start in body["offsets"].items()
            }
        elif body["type"] == "commit_offsets":
            for key, offset in body["offsets"].items():
                await self.commit(key, offset)
        elif body["type"] == "list_committed_offsets":
            found = {k: await self.get(f"done/{k}") for k in body["keys"]}
            reply["offsets"] = {k: v for k, v in found.items() if v >= 0}
        self.send(src, reply)


async def main() -> None:
    node = Node()
    async with asyncio.TaskGroup() as tasks:
        while line := await asyncio.to_thread(sys.stdin.readline):
            request = json.loads(line)
            tasks.create_task(node.handle(request["src"], request["body"]))


asyncio.run(main())
