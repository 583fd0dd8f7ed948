"""A node that keeps numbers as objects in a Garage cluster, of which it runs one server."""

import json
import urllib.request
from pathlib import Path
from typing import Any

from adapter import TIMEOUT, Cluster, keep_running, serve
from s3 import BUCKET, REGION, Store

S3_PORT, RPC_PORT, ADMIN_PORT = 3900, 3901, 3903
TOKEN, KEY_ID, SECRET = "only-for-tests", "GK" + "1" * 24, "2" * 64


def peers_file(cluster: Cluster) -> Path:
    """Garage saves its peers only once a minute, so a server that is killed earlier needs them in its configuration."""
    return Path(cluster.storage, "peers.json")


def start(cluster: Cluster) -> None:
    peers = peers_file(cluster).read_text() if peers_file(cluster).exists() else "[]"
    with open(cluster.storage + "/garage.toml", "w") as file:
        file.write(f"""
            metadata_dir = "{cluster.storage}/metadata"
            data_dir = "{cluster.storage}/data"
            replication_factor = {len(cluster.addresses)}
            rpc_bind_addr = "{cluster.address}:{RPC_PORT}"
            rpc_public_addr = "{cluster.address}:{RPC_PORT}"
            rpc_secret = "{SECRET}"
            bootstrap_peers = {peers}
            s3_api = {{ api_bind_addr = "{cluster.address}:{S3_PORT}", s3_region = "{REGION}" }}
            admin = {{ api_bind_addr = "{cluster.address}:{ADMIN_PORT}", admin_token = "{TOKEN}" }}
        """)
    keep_running("garage", "--config", file.name, "server")


def administer(address: str, operation: str, request: object = None) -> Any:
    """Calls the administration API, with GET if there is no request."""
    content = None if request is None else json.dumps(request).encode()
    call = urllib.request.Request(f"http://{address}:{ADMIN_PORT}/v2/{operation}", content, {"Authorization": f"Bearer {TOKEN}"})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(call, timeout=TIMEOUT) as response:
        return json.load(response)


def found_cluster(own: str, ids: dict[str, str], peers: list[str]) -> None:
    """Connects the servers, gives each a share of the data, and creates the bucket with a key for it."""
    administer(own, "ConnectClusterNodes", peers)
    roles = [{"id": node, "zone": address, "capacity": 10**9, "tags": []} for address, node in ids.items()]
    administer(own, "UpdateClusterLayout", {"roles": roles})
    administer(own, "ApplyClusterLayout", {"version": 1})
    administer(own, "ImportKey", {"accessKeyId": KEY_ID, "secretAccessKey": SECRET})
    bucket = administer(own, "CreateBucket", {"globalAlias": BUCKET})
    administer(own, "AllowBucketKey", {"bucketId": bucket["id"], "accessKeyId": KEY_ID, "permissions": {"read": True, "write": True}})


def store(cluster: Cluster) -> Store:
    return Store(cluster.address, S3_PORT, KEY_ID, SECRET)


def is_ready(cluster: Cluster) -> bool:
    ids = {address: next(iter(administer(address, "GetNodeInfo?node=self")["success"])) for address in cluster.addresses.values()}
    peers = [f"{node}@{address}:{RPC_PORT}" for address, node in ids.items() if address != cluster.address]
    peers_file(cluster).write_text(json.dumps(peers))
    if cluster.me == cluster.first and administer(cluster.address, "GetClusterLayout")["version"] == 0:
        found_cluster(cluster.address, ids, peers)
    return store(cluster).numbers() == []


def add(cluster: Cluster, element: int) -> None:
    store(cluster).add(element)


def read(cluster: Cluster) -> list[int]:
    return store(cluster).numbers()


serve(start, is_ready, add, read)
