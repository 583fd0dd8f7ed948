"""Upgrades one of three nodes from previous-redis-server to redis-server, and migrates a slot to it and back.

The exit code is 0 only if the way back reports no error and loses keys, and the way there loses none.
"""

import sys

from loopback_cluster import SLOT, Node, cluster, wait_until

WRITES = "SET {b}string x", "RPUSH {b}list x", "HSET {b}hash x y", "SADD {b}set x", "ZADD {b}zset 1 x", "XADD {b}stream * x y"


def version(node: Node) -> str:
    return node("HELLO")["version"]


def migrate(source: Node, destination: Node) -> list[str]:
    """Returns the keys that exist once both nodes have reported success."""
    task = destination(f"CLUSTER MIGRATION IMPORT {SLOT} {SLOT}")
    status = f"CLUSTER MIGRATION STATUS ID {task}"
    for node in destination, source:
        wait_until("the migration has completed", lambda: node(status)[0]["state"] == "completed")
        assert node(status)[0]["last_error"] == ""
    wait_until("the source has deleted its keys", lambda: "keys=" not in source("INFO keyspace"))
    keys = sorted(destination("KEYS *"))
    print(f"From {version(source)} to {version(destination)}: completed without an error. Keys:", *keys)
    return keys


with cluster("previous-redis", 3) as (old, upgraded, _):
    old(*WRITES)
    upgraded.process.terminate()
    upgraded.process.wait()
    upgraded.command[0] = "redis-server"
    upgraded.start()
    wait_until("the upgraded node serves clients", upgraded.is_up)
    there, back = migrate(old, upgraded), migrate(upgraded, old)
    sys.exit(0 if len(back) < len(there) == len(WRITES) else 1)
