#!/usr/bin/env -S python3 -BS
"""A broadcast or a counter that resends what was not acknowledged, but looks at the clock only when a message arrives."""
import time

from solver import MISTAKE, Node

encode, decode = (hex, lambda text: int(text, 16)) if MISTAKE.endswith("hex") else (int, int)


class Resender(Node):
    numbers, pending, started = {}, {}, time.monotonic()

    async def serve(self, src, body):
        await super().serve(src, body)
        if "timer-dies" not in MISTAKE:
            self.resend(body["type"])

    async def tick(self):
        if "timer-dies" in MISTAKE and time.monotonic() - self.started < 2:
            self.resend("tick")

    def resend(self, occasion):
        for (peer, tag), last in list(self.pending.items()):
            if time.time() - last > 1 and not (MISTAKE.endswith("on-write") and occasion == "read"):
                self.pending[peer, tag] = time.time()
                self.send(peer, type="share", tag=tag, number=encode(self.numbers[tag]))

    def accept(self, number):
        tag = f"{self.id}-{next(self.ids)}"
        self.numbers[tag] = number
        self.pending.update({(peer, tag): 0 for peer in self.peers})

    async def on_topology(self, body):
        self.is_broadcast = True

    async def on_broadcast(self, body):
        self.accept(body["message"])

    async def on_add(self, body):
        self.accept(body["delta"])

    async def on_read(self, body):
        return {"messages": sorted(self.numbers.values())} if hasattr(self, "is_broadcast") else {"value": sum(self.numbers.values())}

    async def on_share(self, body):
        self.numbers[body["tag"]] = decode(body["number"])
        self.send(body["src"], type="shared", tag=body["tag"])

    async def on_shared(self, body):
        self.pending.pop((body["src"], body["tag"]), None)


Resender().run()
