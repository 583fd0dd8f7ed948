#!/usr/bin/python3
"""A node for g-set that keeps its numbers in Redis. A Sentinel on each node replaces a master that can't be reached."""

import argparse
import os
import sys
import time

sys.dont_write_bytecode = True  # a later run must do the same as the first one
sys.path.insert(1, os.path.normpath(sys.path[0] + "/../../python"))
from adapter import Cluster, keep_running, serve  # noqa: E402
from redis_driver import Redis, connect  # noqa: E402

REDIS, SENTINEL = 6379, 26379
parser = argparse.ArgumentParser()
parser.add_argument("--min-replicas", type=int, default=0, help="the setting min-replicas-to-write")
parser.add_argument("--wait", type=int, default=0, help="how many replicas must have a write before we acknowledge it")
parser.add_argument("--appendfsync", help="when to sync a log of all writes: always, everysec or no. Default: there is no log")
options = parser.parse_args()


def write_once(file: str, *lines: str) -> None:
    """Both servers write their roles into their files, and need them again after a kill, or without power."""
    if not os.path.exists(file):
        with open(file, "w") as f:
            f.write("\n".join(lines) + "\n")
            f.flush()
            os.fsync(f.fileno())


def start(cluster: Cluster) -> None:
    redis, sentinel = cluster.storage + "/redis.conf", cluster.storage + "/sentinel.conf"
    first, master = next(iter(cluster.addresses.items()))
    replica = [] if first == cluster.me else [f"replicaof {master} {REDIS}"]
    log = ["appendonly yes", f"appendfsync {options.appendfsync}"] if options.appendfsync else []
    write_once(
        redis,
        f"bind {cluster.address}",  # in real time, all nodes share the ports of this machine
        "protected-mode no",
        f"dir {cluster.storage}",
        f"replica-announce-ip {cluster.address}",
        "repl-diskless-sync-delay 0",  # else a replica gets nothing for 5 s
        f"min-replicas-to-write {options.min_replicas}",
        "min-replicas-max-lag 1",
        *replica,
        *log,
    )
    write_once(
        sentinel,
        f"bind {cluster.address}",
        f"port {SENTINEL}",
        "protected-mode no",
        f"sentinel announce-ip {cluster.address}",
        f"sentinel monitor set {master} {REDIS} {len(cluster.addresses) // 2 + 1}",
        "sentinel down-after-milliseconds set 2000",
        "sentinel failover-timeout set 10000",
    )
    keep_running("redis-server", redis)
    time.sleep(1)  # Sentinel asks a master for its replicas at once, and then not for 10 s
    keep_running("redis-server", sentinel, "--sentinel")


def is_ready(cluster: Cluster) -> bool:
    """Whether the replicas get what is written, and Sentinel knows them and the Sentinels of the other nodes."""
    others = len(cluster.addresses) - 1
    with connect(cluster.address, REDIS) as server:
        role, *state = server.role()
    is_connected = len(state[1]) == others if role == "master" else state[2] == "connected"
    with connect(cluster.address, SENTINEL) as sentinel:
        return is_connected and len(sentinel.sentinel_slaves("set")) == len(sentinel.sentinel_sentinels("set")) == others


def connect_to_master(cluster: Cluster) -> Redis:
    with connect(cluster.address, SENTINEL) as sentinel:
        host, port = sentinel.sentinel_get_master_addr_by_name("set")
    return connect(host, port)


def add(cluster: Cluster, element: int) -> None:
    with connect_to_master(cluster) as master:
        master.sadd("numbers", element)
        if options.wait and master.wait(options.wait, 800) < options.wait:
            raise TimeoutError("too few replicas have it")


def read(cluster: Cluster) -> list[int]:
    with connect_to_master(cluster) as master:
        return sorted(map(int, master.smembers("numbers")))


serve(start, is_ready, add, read)
