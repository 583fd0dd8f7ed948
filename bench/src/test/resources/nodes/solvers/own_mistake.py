#!/usr/bin/env -S python3 -BS
"""A counter in seq-kv, which no partition cuts off, whose additions all fail."""
from solver import MISTAKE, Node


class Counter(Node):
    async def on_add(self, body):
        if MISTAKE == "no-key":
            response = await self.ask("seq-kv", type="cas", key="sum", to=body["delta"], **{"from": 0})
            return {"type": "error", "code": response["code"]}
        await self.wait(0, None)

    async def on_read(self, body):
        return {"value": await self.read("seq-kv", "sum")}


Counter().run()
