"""A node that keeps numbers in a Valkey Cluster. It runs a primary, and a replica of the previous node's primary."""

from typing import Any

from adapter import Cluster, keep_running, serve
from redis_driver import ResponseError, connect

PRIMARY, REPLICA = 7000, 7001
SLOTS = 16384


def start(cluster: Cluster) -> None:
    for port in PRIMARY, REPLICA:
        keep_running(
            *("valkey-server", "--bind", cluster.address, "--port", str(port), "--protected-mode", "no", "--dir", cluster.storage),
            *("--cluster-enabled", "yes", "--cluster-config-file", f"{port}.conf", "--cluster-node-timeout", "2000"),
            *("--appendonly", "yes", "--appenddirname", f"log-{port}", "--dbfilename", f"{port}.rdb", "--repl-diskless-sync-delay", "0"),
        )


def is_ready(cluster: Cluster) -> bool:
    """Takes the next step to join the cluster: meet the first node, claim a share of the slots, and replicate."""
    addresses, own = list(cluster.addresses.values()), cluster.address
    position = addresses.index(own)
    with connect(own, PRIMARY) as primary, connect(own, REPLICA) as replica:
        if not primary.cluster("SLOTS"):
            first, end = position * SLOTS // len(addresses), (position + 1) * SLOTS // len(addresses)
            replica.cluster("MEET", addresses[0], PRIMARY)
            primary.cluster("MEET", addresses[0], PRIMARY)
            primary.cluster("ADDSLOTSRANGE", first, end - 1)
        if replica.role()[0] == "master":
            with connect(addresses[position - 1], PRIMARY) as previous:
                replica.cluster("REPLICATE", previous.cluster("MYID"))
        return primary.cluster("INFO")["cluster_state"] == "ok" and replica.role()[3] == "connected"


def ask_owner(cluster: Cluster, *command: Any) -> Any:
    """Follows the redirection to the server that owns the key's slot. RedisCluster would also repeat a lost command."""
    try:
        with connect(cluster.address, PRIMARY) as server:
            return server.execute_command(*command)
    except ResponseError as e:
        if not str(e).startswith("MOVED"):
            raise
        host, port = str(e).split()[-1].split(":")
        with connect(host, int(port)) as owner:
            return owner.execute_command(*command)


def add(cluster: Cluster, element: int) -> None:
    ask_owner(cluster, "SADD", "numbers", element)


def read(cluster: Cluster) -> list[int]:
    return sorted(map(int, ask_owner(cluster, "SMEMBERS", "numbers")))


serve(start, is_ready, add, read)
