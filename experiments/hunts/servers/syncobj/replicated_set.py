"""A node that keeps numbers in a set, which PySyncObj replicates with Raft."""

import functools
from typing import Any

from adapter import TIMEOUT, Cluster, serve
from pysyncobj import SyncObj, SyncObjConf
from pysyncobj.batteries import ReplCounter, ReplSet

PORT = 4321
numbers, barrier = ReplSet(), ReplCounter()


@functools.cache
def replica(cluster: Cluster) -> Any:
    peers = [f"{address}:{PORT}" for address in cluster.addresses.values() if address != cluster.address]
    configuration = SyncObjConf(journalFile=cluster.storage + "/journal", connectionRetryTime=0.5)
    return SyncObj(f"{cluster.address}:{PORT}", peers, configuration, consumers=[numbers, barrier])


def is_ready(cluster: Cluster) -> bool:
    return replica(cluster).getStatus()["leader"] is not None


def add(cluster: Cluster, element: int) -> None:
    numbers.add(element, sync=True, timeout=TIMEOUT)


def read(cluster: Cluster) -> list[int]:
    barrier.inc(sync=True, timeout=TIMEOUT)  # reads are local, so the replica first has to catch up with the log
    return sorted(numbers.rawData())


serve(replica, is_ready, add, read)
