#!/usr/bin/env python3
"""Oddity: It starts slowly, fills stderr, and triggers its gossip with messages to itself, under asyncio."""
import asyncio
import json
import sys
from typing import Any


def send(src: str, dest: str, body: dict[str, Any]) -> None:
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)


async def main() -> None:
    await asyncio.sleep(2)
    loop = asyncio.get_running_loop()
    lines = asyncio.StreamReader()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    seen: set[int] = set()
    peers: list[str] = []
    async for line in lines:
        request = json.loads(line)
        print(f"{request} with state {sorted(seen)}".ljust(2000, "."), file=sys.stderr)
        node_id, body = request["dest"], request["body"]
        reply = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
        if body["type"] == "init":
            peers = [node for node in body["node_ids"] if node != node_id]
        elif body["type"] == "broadcast":
            seen.add(body["message"])
        elif body["type"] == "gossip":
            seen.update(body["messages"])
        elif body["type"] == "read":
            reply["messages"] = sorted(seen)
        elif body["type"] == "tick":
            for peer in peers:
                send(node_id, peer, {"type": "gossip", "messages": sorted(seen)})
        if body["type"] in ("init", "tick"):
            loop.call_later(0.5, send, node_id, node_id, {"type": "tick"})
        if "msg_id" in body:
            send(node_id, request["src"], reply)


asyncio.run(main())
