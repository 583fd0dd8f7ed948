"""Says how to read each of Redis' data types, and serves the requests of experiment.yaml."""

from typing import Any

from resp_copies import Copies, Fact, Reader, State, expiry, pairs

FIELDS = "f1 f2 f3 f4"


def parse_hash(expiries: list[int], values: list[str | None]) -> State:
    return {field: Fact(value, expiry(at)) for field, at, value in zip(FIELDS.split(), expiries, values) if value is not None}


def parse_stream(reply: list[Any]) -> State:
    """Leaves out times of delivery, statistics, and the layout in memory."""
    stream = pairs(reply)
    facts = {name: stream[name] for name in ("length", "last-generated-id", "idmp-duration", "idmp-maxsize")}
    facts |= {f"entry {entry}": fields for entry, fields in stream["entries"]}
    for group in map(pairs, stream["groups"]):
        facts[f"last delivery to {group['name']}"] = group["last-delivered-id"]
        for entry, consumer, _, deliveries in group["pending"]:
            facts[f"pending entry {entry} of {group['name']}"] = consumer, deliveries
    return {name: Fact(value) for name, value in facts.items()}


Copies(
    {
        "string": Reader(["GET KEY"]),
        "list": Reader(["LRANGE KEY 0 -1"]),
        "set": Reader(["SORT_RO KEY ALPHA"]),
        "zset": Reader(["ZRANGE KEY 0 -1 WITHSCORES"]),
        "hash": Reader([f"HPEXPIRETIME KEY FIELDS 4 {FIELDS}", f"HMGET KEY {FIELDS}"], parse_hash),
        "array": Reader(["ARSCAN KEY 0 100000", "ARNEXT KEY", "ARLEN KEY", "ARCOUNT KEY"]),
        "vectors": Reader([f"{command} KEY e{element}" for command in ("VEMB", "VGETATTR") for element in (1, 2, 3)]),
        "stream": Reader(["XINFO STREAM KEY FULL COUNT 0"], parse_stream),
    }
).serve()
