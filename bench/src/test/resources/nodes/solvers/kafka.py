#!/usr/bin/env -S python3 -BS
import time

from solver import MISTAKE, Node


class Local(Node):
    logs, commits, count = {}, {}, 0

    async def on_send(self, body):
        key = "all" if MISTAKE == "one-log" else body["key"]
        if MISTAKE == "forwards-twice" and self.id != "n0":
            return {"offset": (await self.insist("n0", 0.03, type="send", key=key, msg=body["msg"]))["offset"]}
        log = self.logs.setdefault(key, {})
        self.count += 1
        offset = await self.next_offset(key, log)
        if MISTAKE == "check-then-act":
            await self.sleep(0.002)
        log[offset] = body["msg"]
        if MISTAKE in ("own-offsets", "copies-late", "odd-and-even"):
            self.resume(self.copy(topic=key, at=offset, item=body["msg"]))
        return {"offset": offset + (MISTAKE == "off-by-one")}

    async def copy(self, **fields):
        if MISTAKE != "odd-and-even":
            await self.sleep(0.1 if MISTAKE == "copies-late" else 0.001)
        self.tell(type="copy", **fields)

    async def next_offset(self, key, log):
        while MISTAKE in ("copies-late", "keeps") or MISTAKE.startswith("kv-"):
            old = await self.read("lin-kv", "next-" + key)
            if MISTAKE == "kv-write":
                await self.write("lin-kv", "next-" + key, old + 1)
                return old
            if await self.cas("lin-kv", "next-" + key, old, old + 1) or MISTAKE == "kv-ignores-cas":
                return old
        if MISTAKE == "never-advances":
            await self.sleep(0.002)
            return 0
        if MISTAKE == "offset-as-index":
            return len(log) * 4 // 3
        return 2 * self.count + int(self.id[1:]) if MISTAKE == "odd-and-even" else len(log)

    async def on_copy(self, body):
        self.logs.setdefault(body["topic"], {})[body["at"]] = body["item"]

    async def on_poll(self, body):
        if MISTAKE == "forwards-twice" and self.id != "n0":
            return {"msgs": (await self.ask("n0", type="poll", offsets=body["offsets"]))["msgs"]}
        found = {key: await self.entries(key, start) for key, start in body["offsets"].items()}
        # A key whose polls are all empty keeps the checker from a verdict, and the cause must be found in both cases.
        omits_empty = MISTAKE in ("from-zero", "forgets-commits", "own-offsets", "copies-late", "kv-holes", "offset-as-index")
        return {"msgs": {key: entries for key, entries in found.items() if entries or not omits_empty}}

    async def entries(self, key, start):
        log = sorted(self.logs.get("all" if MISTAKE == "one-log" else key, {}).items())
        right = [entry for entry in log if entry[0] >= start]
        wrong = {
            "exclusive": right[1:],
            "from-zero": log,
            "offset-as-index": log[start:],
            "newest": right[-3:],
            "without-last": right[:-1],
            "renumbers": [(i, entry[1]) for i, entry in enumerate(right)],
            "swapped": [entry[::-1] for entry in right],
            "as-strings": sorted(right, key=str),
            "from-commit": [entry for entry in right if entry[0] >= self.commits.get(key, 0)],
        }
        return wrong.get(MISTAKE, right)

    async def on_commit_offsets(self, body):
        if MISTAKE != "forgets-commits":
            self.commits.update(body["offsets"])
        for key, offset in body["offsets"].items() if MISTAKE == "truncates" else []:
            self.logs[key] = dict(enumerate(list(self.logs[key].values())[offset:]))

    async def on_list_committed_offsets(self, body):
        return {"offsets": {key: self.commits[key] for key in body["keys"] if key in self.commits}}


class Stored(Local):
    service = "lin-kv"

    async def on_send(self, body):
        offset = await self.next_offset(body["key"], {})
        if MISTAKE == "kv-holes" and self.id == "n0":
            await self.sleep(0.1)
        await self.write(self.service, f"log/{body['key']}/{offset}", body["msg"])
        return {"offset": offset}

    async def entries(self, key, start):
        offsets = range(start, await self.read("lin-kv", "next-" + key))
        found = [(offset, await self.read(self.service, f"log/{key}/{offset}", None)) for offset in offsets]
        return sorted(entry for entry in found if entry[1] is not None)


class Lists(Local):
    async def on_send(self, body):
        while True:
            old = await self.read("lin-kv", body["key"], [])
            if await self.cas("lin-kv", body["key"], old, old + [body["msg"]]) or MISTAKE == "list-ignores-cas":
                return {"offset": len(old)}

    async def entries(self, key, start):
        return list(enumerate(await self.read("lin-kv", key, [])))[start:]


class Objects(Local):
    async def on_send(self, body):
        while True:
            old = await self.read("lin-kv", body["key"], {})
            if await self.cas("lin-kv", body["key"], old, {**old, len(old): body["msg"]}):
                return {"offset": len(old)}

    async def entries(self, key, start):
        return [(int(at), item) for at, item in (await self.read("lin-kv", key, {})).items() if int(at) >= start]


class Forwarding(Local):
    """Waits for the other node in its only thread, and reads nothing in the meantime."""

    async def on_send(self, body):
        self.send(self.peers[0], type="copy", msg_id=1, topic=body["key"], at=0, item=body["msg"])
        time.sleep(3600)


{"kv": Stored, "list": Lists, "object": Objects, "blocks": Forwarding}.get(MISTAKE.split("-")[0], Local)().run()
