"""The event loop of the nodes in this directory. Their first argument names the mistake that they make."""
import heapq
import itertools
import json
import os
import select
import sys
import time
import types

MISTAKE = sys.argv[1]


@types.coroutine
def suspend(register):
    return (yield register)


class Node:
    def __init__(self):
        self.ids, self.waiting, self.timers = itertools.count(1), {}, []

    def send(self, dest, **body):
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    def tell(self, **body):
        for peer in self.peers:
            self.send(peer, **body)

    async def wait(self, number, seconds):
        if seconds:
            heapq.heappush(self.timers, (time.monotonic() + seconds, number))
        return await suspend(lambda task: self.waiting.update({number: task}))

    async def sleep(self, seconds):
        await self.wait(next(self.ids), seconds)

    async def ask(self, dest, timeout=None, **body):
        number = next(self.ids)
        self.send(dest, msg_id=number, **body)
        return await self.wait(number, timeout)

    async def insist(self, dest, timeout, tries=1000, **body):
        for _ in range(tries):
            response = await self.ask(dest, timeout, **body)
            if response:
                return response

    async def read(self, service, key, default=0):
        return (await self.ask(service, type="read", key=key)).get("value", default)

    async def write(self, service, key, value):
        await self.ask(service, type="write", key=key, value=value)

    async def cas(self, service, key, old, new, timeout=None):
        response = await self.ask(service, timeout, type="cas", key=key, to=new, create_if_not_exists=True, **{"from": old})
        return response and response["type"] == "cas_ok"

    def resume(self, task, value=None):
        try:
            if task:
                task.send(value)(task)
        except StopIteration:
            pass

    async def on_init(self, body):
        self.id, self.nodes = body["node_id"], body["node_ids"]
        self.peers = [node for node in body["node_ids"] if node != self.id]
        self.resume(self.ticks())

    async def ticks(self):
        while hasattr(self, "tick"):
            await self.sleep(0.5)
            await self.tick()

    async def serve(self, src, body):
        fields = await getattr(self, "on_" + body["type"])({**body, "src": src}) or {}
        if "msg_id" in body:
            self.send(src, **{"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **fields})

    def handled(self, lines):
        return lines

    def run(self):
        rest = b""
        while True:
            timeout = max(0, self.timers[0][0] - time.monotonic()) if self.timers else None
            if not select.select([0], [], [], timeout)[0]:
                self.resume(self.waiting.pop(heapq.heappop(self.timers)[1], None))
                continue
            *lines, rest = (rest + (os.read(0, 65536) or sys.exit())).split(b"\n")
            for message in map(json.loads, self.handled(lines)):
                body = message["body"]
                if "in_reply_to" in body:
                    self.resume(self.waiting.pop(body["in_reply_to"], None), body)
                else:
                    self.resume(self.serve(message["src"], body))
