#!/usr/bin/env -S python3 -BS
import base64
import json
import random
import threading
import time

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
        if MISTAKE == "ring":
            self.peers = [self.nodes[self.nodes.index(self.id) - 2]]
        if MISTAKE == "thread-dies":
            threading.Thread(target=lambda: json.dumps(self.seen), name="gossip").start()

    async def on_read(self, body):
        return {"messages": sorted(self.seen)[-20 if MISTAKE == "keeps-newest" else 0:]}

    async def on_broadcast(self, body):
        self.learn(body["message"])

    def learn(self, value):
        self.seen.add(value)
        self.batch.append(value)
        if MISTAKE == "gives-up":
            for peer in self.peers:
                self.resume(self.insist(peer, 0.05, 3, type="news", items=[value]))
        elif MISTAKE == "random-peers":
            for peer in random.sample([node for node in self.nodes if node != self.id], 2):
                self.send(peer, type="news", items=[value])
        elif MISTAKE in ENCODINGS:
            self.tell(type="packed", items=ENCODINGS[MISTAKE](sorted(self.seen)))
        elif MISTAKE == "bitmap":
            self.tell(type="bits", bits=hex(1 << value))
        elif MISTAKE not in ("replaces", "thread-dies", "starved-timer") and (MISTAKE != "full-batches" or len(self.batch) == 16):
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


class Acknowledged(Broadcast):
    """Sends each value to all nodes, and expects a response."""

    pending, responses = set(), 0

    async def on_broadcast(self, body):
        self.seen.add(body["message"])
        for peer in self.peers:
            self.pending.add((peer, body["message"]))
            self.resume(self.deliver(peer, body["message"]))

    async def deliver(self, peer, value):
        pause = 0.4
        while (peer, value) in self.pending:
            if await self.ask(peer, pause, type="news", items=[value]):
                self.pending -= {each for each in self.pending if each[0] == peer and (each[1] == value or MISTAKE == "acks-all")}
                self.responses += 1
                if MISTAKE == "acks-lock-up" and self.id == "n0" and self.responses == 10:
                    self.send(peer, type="news", msg_id=next(self.ids), items=[value])
                    time.sleep(3600)
            elif MISTAKE == "acks-deadlock" and self.id == "n0":
                time.sleep(3600)
            pause *= 8 if MISTAKE == "acks-back-off" else 1

    async def on_news(self, body):
        self.seen.update(body["items"])


class Blocking(Broadcast):
    async def on_broadcast(self, body):
        self.send(self.peers[0], type="news", msg_id=1, items=[body["message"]])
        time.sleep(3600)


{"acks": Acknowledged, "blocks": Blocking}.get(MISTAKE.split("-")[0], Broadcast)().run()
