#!/usr/bin/env -S python3 -BS
from solver import MISTAKE, Node


class Gossiped(Node):
    total, sums, applied, count = 0, {}, set(), 0

    async def on_read(self, body):
        return {"value": sum(self.sums.values()) if MISTAKE.startswith("map") else self.total}

    async def on_add(self, body):
        self.total += body["delta"]
        self.count += 1
        self.sums[self.id] = self.total if MISTAKE != "map-overwrites" else self.sums.get(self.id, 0) + body["delta"]
        if MISTAKE in ("once", "shared-ids", "doubles"):
            self.tell(type="plus", n=body["delta"], tag=self.count)
        elif MISTAKE == "retries":
            for peer in self.peers:
                self.resume(self.insist(peer, 0.1, type="plus", n=body["delta"]))
        elif MISTAKE == "map-once":
            self.tell(type="sums", sums={self.id: self.total})

    async def on_plus(self, body):
        if MISTAKE != "shared-ids" or body["tag"] not in self.applied:
            self.total += body["n"] * (2 if MISTAKE == "doubles" else 1)
        self.applied.add(body.get("tag"))

    async def tick(self):
        if MISTAKE in ("max", "adds-totals", "replaces"):
            self.tell(type="state", n=self.total)
        elif MISTAKE in ("map-overwrites", "map-adds"):
            self.tell(type="sums", sums=self.sums)
        elif MISTAKE == "map-of-totals":
            self.tell(type="sums", sums={self.id: sum(self.sums.values())})

    async def on_state(self, body):
        self.total = {"max": max(self.total, body["n"]), "replaces": body["n"]}.get(MISTAKE, self.total + body["n"])

    async def on_sums(self, body):
        for node, total in body["sums"].items():
            self.sums[node] = total + (self.sums.get(node, 0) if MISTAKE == "map-adds" else 0)


class Stored(Node):
    last, pending = 0, 0
    service = "lww-kv" if MISTAKE in ("kv-no-key", "kv-lww") else "lin-kv" if MISTAKE in ("kv-no-reread", "kv-twice") else "seq-kv"

    async def on_read(self, body):
        if MISTAKE == "kv-lww":
            return {"value": sum([await self.read(self.service, node) for node in self.nodes])}
        if MISTAKE != "kv-stale":
            await self.write(self.service, "sync", f"{self.id}{next(self.ids)}")
        return {"value": self.last if MISTAKE == "kv-cache" else await self.read(self.service, "sum")}

    async def on_add(self, body):
        if MISTAKE == "kv-drops-batch":
            self.pending += body["delta"]
            return
        if MISTAKE == "kv-lww":
            self.last += body["delta"]
            return await self.write(self.service, self.id, self.last)
        delta = 1 if MISTAKE == "kv-adds-one" else body["delta"]
        old = await self.read(self.service, "sum")
        self.last = old + delta
        if MISTAKE == "kv-write":
            return await self.write(self.service, "sum", self.last)
        if MISTAKE == "kv-twice" and await self.cas(self.service, "sum", old, self.last):
            old, self.last = self.last, self.last + delta
        if MISTAKE == "kv-two-tries":
            if not await self.cas(self.service, "sum", old, self.last):
                old = await self.read(self.service, "sum")
                await self.cas(self.service, "sum", old, old + delta)
            return
        timeout = 0.04 if MISTAKE == "kv-timeout" else None
        while not await self.cas(self.service, "sum", old, self.last, timeout) and MISTAKE != "kv-ignores-cas":
            if MISTAKE == "kv-no-reread":
                continue
            old = await self.read(self.service, "sum")
            if MISTAKE != "kv-old-sum":
                self.last = old + delta

    async def tick(self):
        delta, self.pending = self.pending, 0
        if delta:
            old = await self.read(self.service, "sum")
            await self.cas(self.service, "sum", old, old + delta)


(Stored if MISTAKE.startswith("kv-") else Gossiped)().run()
