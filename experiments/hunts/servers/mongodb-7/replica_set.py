"""A node that keeps numbers in a MongoDB replica set, of which it runs one member."""

import argparse
import functools
from typing import Any

import pymongo
from adapter import Cluster, keep_running, serve
from glomers import Failed

SET = "numbers"
# The driver must give up before the test's client does, and must not repeat a write.
LIMITS = dict(serverSelectionTimeoutMS=900, socketTimeoutMS=900, connectTimeoutMS=900, retryWrites=False, retryReads=False)
parser = argparse.ArgumentParser()
parser.add_argument("--w", default="majority", help="the write concern: a number of members, or majority")
options = parser.parse_args()


def start(cluster: Cluster) -> None:
    keep_running(
        *("mongod", "--replSet", SET, "--dbpath", cluster.storage, "--bind_ip", cluster.address, "--nounixsocket"),
        *("--wiredTigerCacheSizeGB", "0.25", "--oplogSize", "50"),
    )


@functools.cache
def own_member(cluster: Cluster) -> Any:
    return pymongo.MongoClient(cluster.address, directConnection=True, **LIMITS)


@functools.cache
def replica_set(cluster: Cluster) -> Any:
    concern = int(options.w) if options.w.isdigit() else options.w
    return pymongo.MongoClient(list(cluster.addresses.values()), replicaSet=SET, w=concern, **LIMITS)


def is_ready(cluster: Cluster) -> bool:
    """The first node creates the replica set, which is ready when it has elected a primary."""
    state = own_member(cluster).admin.command("isMaster")
    if "setName" not in state and cluster.me == cluster.first:
        members = [{"_id": i, "host": address} for i, address in enumerate(cluster.addresses.values())]
        settings = {"electionTimeoutMillis": 2000, "heartbeatIntervalMillis": 500}
        own_member(cluster).admin.command("replSetInitiate", {"_id": SET, "members": members, "settings": settings})
    return "primary" in state


def add(cluster: Cluster, element: int) -> None:
    try:
        replica_set(cluster).test.numbers.insert_one({"_id": element})
    except pymongo.errors.ServerSelectionTimeoutError as e:  # no member has seen the request
        raise Failed(e) from e


def read(cluster: Cluster) -> list[int]:
    return sorted(document["_id"] for document in replica_set(cluster).test.numbers.find())


serve(start, is_ready, add, read)
