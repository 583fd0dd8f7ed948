#!/usr/bin/env -S python3 -BS
from solver import MISTAKE, Node


class Transactions(Node):
    store = {}

    async def on_txn(self, body):
        steps, writes = body["txn"], {}
        if MISTAKE == "random-errors" and next(self.ids) % 4 == 0:
            return {"type": "error", "code": 20}
        if MISTAKE == "kv-aborts":
            old = await self.read("lin-kv", "root", [])
            self.store = dict(old)
        for step in sorted(steps, key=lambda each: MISTAKE == "writes-first" and each[0] == "r"):
            kind, key, value = step
            if MISTAKE.startswith("kv-steps"):
                step[2] = await self.read("lin-kv", key, None) if kind == "r" else await self.write("lin-kv", key, value) or value
            elif kind == "r":
                if MISTAKE == "no-key" and key not in self.store:
                    return {"type": "error", "code": 20}
                step[2] = self.store.get(str(key) if MISTAKE == "other-keys" else key, 0 if MISTAKE == "zero" else None)
            else:
                writes[key] = value
                if MISTAKE != "snapshot":
                    self.store[key] = value
                if MISTAKE == "each-write":
                    self.tell(type="copy", pairs=[[key, value]])
            if MISTAKE == "no-lock":
                await self.sleep(0.002)
        if MISTAKE == "snapshot":
            self.store.update(writes)
        if MISTAKE == "no-rollback" and len(writes) > 2:
            return {"type": "error", "code": 30}
        if MISTAKE == "kv-aborts" and not await self.cas("lin-kv", "root", old, list(self.store.items())):
            return {"type": "error", "code": 30}
        if MISTAKE == "definite-timeout" and not await self.ask(self.peers[0], 0.03, type="copy", pairs=list(writes.items())):
            return {"type": "error", "code": 11}
        for peer in self.peers if writes else []:
            await self.replicate(peer, steps, writes)
        return {"txn": steps}

    async def replicate(self, peer, steps, writes):
        pairs = list(writes.items())
        if MISTAKE == "waits":
            await self.ask(peer, type="copy", pairs=pairs)
        elif MISTAKE == "none":
            self.resume(self.insist(peer, 1, type="copy", pairs=pairs))
        elif MISTAKE in ("once", "string-keys", "random-errors"):
            self.send(peer, type="copy", pairs=writes if MISTAKE == "string-keys" else pairs)
        elif MISTAKE == "first-wins":
            self.send(peer, type="copy", pairs=[step[1:] for step in reversed(steps) if step[0] == "w"])

    async def on_copy(self, body):
        self.store.update(body["pairs"])


Transactions().run()
