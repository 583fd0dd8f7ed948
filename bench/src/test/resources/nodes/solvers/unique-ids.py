#!/usr/bin/env -S python3 -BS
import random
import time

from solver import MISTAKE, Node


class Ids(Node):
    count, seeded, given = 0, random.Random(1), []

    def handled(self, lines):
        return lines[:1] if MISTAKE == "first-line" else lines

    async def on_generate(self, body):
        self.count += 1
        if MISTAKE in ("write", "ignores-cas"):
            old = await self.read("lin-kv", "next")
            await (self.write("lin-kv", "next", old + 1) if MISTAKE == "write" else self.cas("lin-kv", "next", old, old + 1))
            return {"id": old}
        if MISTAKE == "leader" and self.id != "n0":
            return {"id": (await self.ask("n0", type="generate"))["id"]}
        if MISTAKE == "drops-requests" and self.count % 25 == 0:
            await self.wait(0, None)
        if MISTAKE == "long-random":
            self.given.append(self.given[-7] if self.count % 30 == 0 else f"{random.getrandbits(128):032x}")
            return {"id": self.given[-1]}
        ids = {
            "rounded": int(float((int(self.id[1:]) + 1 << 60) + self.count * 50)),
            "seconds": int(time.time()),
            "millis": f"{self.id}-{int(time.time() * 1000)}",
            "before-init": f"None-{self.count}",
            "same-seed": self.seeded.getrandbits(40),
            "short-random": random.randrange(1000),
            "wraps": f"{self.id}-{self.count % 32}",
            "ranges": int(self.id[1:]) * 30 + self.count,
            "msg-id": f"{self.id}-{body['msg_id']}",
        }
        return {"id": ids.get(MISTAKE, f"{self.id}-{self.count}")}


Ids().run()
