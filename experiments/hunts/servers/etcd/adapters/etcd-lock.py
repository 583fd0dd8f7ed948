#!/usr/bin/env python3
"""A node that keeps a set of numbers under one key of etcd. It reads, changes and writes the set while it holds a lock."""

import argparse
import os
import sys
import time

sys.dont_write_bytecode = True  # a later run must do the same as the first one
sys.path.insert(1, os.path.normpath(sys.path[0] + "/../../python"))
from adapter import Cluster, serve  # noqa: E402
from etcd import call, decode, encode, is_ready, start  # noqa: E402
from glomers import Failed  # noqa: E402

LEASE, WORK = 2, 0.1  # seconds. etcd rounds shorter leases up
KEY = encode("numbers")
parser = argparse.ArgumentParser()
parser.add_argument("--compare", choices=["nothing", "lock"], help="what the write checks in its transaction")
options = parser.parse_args()


def add(cluster: Cluster, element: int) -> None:
    lease = call(cluster, "lease/grant", TTL=LEASE)["ID"]
    lock = call(cluster, "lock/lock", name=encode("lock"), lease=lease)["key"]
    numbers = read(cluster)
    time.sleep(WORK)
    put = {"request_put": {"key": KEY, "value": encode([*numbers, element])}}
    # The lock's key exists as long as we hold the lock.
    is_held = {"key": lock, "target": "CREATE", "result": "GREATER", "create_revision": 0}
    compare = [is_held] if options.compare == "lock" else []
    has_written = call(cluster, "kv/txn", compare=compare, success=[put]).get("succeeded")
    call(cluster, "lock/unlock", key=lock)
    if not has_written:
        raise Failed("the lock was lost")


def is_settled(cluster: Cluster) -> bool:
    """While a leader stands still, no lease ends. So the first node, which the scenario pauses, hands the leadership over."""
    status = call(cluster, "maintenance/status")
    if cluster.me == next(iter(cluster.addresses)) and status["leader"] == status["header"]["member_id"]:
        members = [member["ID"] for member in call(cluster, "cluster/member/list")["members"]]
        call(cluster, "maintenance/transfer-leadership", targetID=next(id for id in members if id != status["leader"]))
    return is_ready(cluster)


def read(cluster: Cluster) -> list[int]:
    found = call(cluster, "kv/range", key=KEY).get("kvs")
    return decode(found[0]["value"]) if found else []


serve(start, is_settled, add, read)
