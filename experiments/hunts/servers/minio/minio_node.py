"""A node that keeps numbers as objects in a distributed MinIO, of which it runs one server."""

import os

from adapter import Cluster, keep_running, serve
from s3 import BUCKET, Store

PORT = 9000
USER, PASSWORD = "tester", "only-for-tests"
os.environ.update(MINIO_ROOT_USER=USER, MINIO_ROOT_PASSWORD=PASSWORD, MINIO_UPDATE="off", MINIO_BROWSER="off")
os.environ["MINIO_CI_CD"] = "on"  # MinIO otherwise refuses a drive that is on the root file system


def start(cluster: Cluster) -> None:
    # The storage directories of the nodes differ only in their last component.
    drives = [f"http://{address}:{PORT}{os.path.dirname(cluster.storage)}/{node}/drive" for node, address in cluster.addresses.items()]
    keep_running("minio", "server", "--quiet", "--certs-dir", cluster.storage + "/certs", "--address", f":{PORT}", *drives)


def store(cluster: Cluster) -> Store:
    return Store(cluster.address, PORT, USER, PASSWORD)


def is_ready(cluster: Cluster) -> bool:
    if cluster.me == cluster.first and BUCKET not in store(cluster).request("GET", "/"):
        store(cluster).request("PUT", f"/{BUCKET}")
    return store(cluster).numbers() == []


def add(cluster: Cluster, element: int) -> None:
    store(cluster).add(element)


def read(cluster: Cluster) -> list[int]:
    return store(cluster).numbers()


serve(start, is_ready, add, read)
