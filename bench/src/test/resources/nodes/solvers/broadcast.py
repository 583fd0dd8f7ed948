#!/usr/bin/env -S python3 -BS
import base64
import json
import threading

from solver import MISTAKE, Node

# These nodes send all values, in different forms. Their mistake is that the receiver drops them.
ENCODINGS = {
    "drops-json": json.dumps,
    "drops-csv": lambda values: ",".join(map(str, [-1, *values])),
    "drops-base64": lambda values: base64.b64encode(bytes(values)).decode(),
    "drops-mask": lambda values: sum(1 << value for value in values),
    "drops-floats": lambda values: [float(value) for value in values],
    "drops-gaps": lambda values: [value - before for before, value in zip([-1, *values], values)],
}


class Broadcast(Node):
    seen, batch = set(), []

    async def on_topology(self, body):
        self.peers = body["topology"][self.id]
        if MISTAKE == "thread-dies":
            threading.Thread(target=lambda: json.dumps(self.seen), name="gossip").start()

    async def on_read(self, body):
        return {"messages": sorted(self.seen)}

    async def on_broadcast(self, body):
        self.learn(body["message"])

    def learn(self, value):
        self.seen.add(value)
        self.batch.append(value)
        if MISTAKE == "gives-up":
            for peer in self.peers:
                self.resume(self.insist(peer, 0.05, 3, type="news", items=[value]))
        elif MISTAKE in ENCODINGS:
            self.tell(type="packed", items=ENCODINGS[MISTAKE](sorted(self.seen)))
        elif MISTAKE == "bitmap":
            self.tell(type="bits", bits=hex(1 << value))
        elif MISTAKE not in ("replaces", "thread-dies") and (MISTAKE != "full-batches" or len(self.batch) == 16):
            self.tell(type="news", items=self.batch)
            self.batch = []

    async def on_packed(self, body):
        pass

    async def on_bits(self, body):
        self.seen.add(int(body["bits"], 16).bit_length() - 1)

    async def on_news(self, body):
        if MISTAKE == "replaces":
            self.seen = set(body["items"])
        elif MISTAKE == "no-relay":
            self.seen.update(body["items"])
        for value in body["items"]:
            if value > max(self.seen, default=-1) if MISTAKE == "only-higher" else value not in self.seen:
                self.learn(value)

    async def tick(self):
        if MISTAKE == "replaces":
            self.tell(type="news", items=sorted(self.seen))


Broadcast().run()
