"""A node that keeps numbers in a JetStream stream, which has a replica on each NATS server."""

import base64
import json
import os
import socket

from adapter import TIMEOUT, Body, Cluster, keep_running, serve

CLIENTS, ROUTES = 4222, 6222
NOT_FOUND = 404
os.environ["PATH"] += ":/usr/sbin"  # Debian's package has its server there


def start(cluster: Cluster) -> None:
    routes = ",".join(f"nats://{address}:{ROUTES}" for address in cluster.addresses.values())
    keep_running(
        *("nats-server", "--name", cluster.me, "--addr", cluster.address, "--jetstream", "--store_dir", cluster.storage),
        *("--cluster_name", "test", "--cluster", f"nats://{cluster.address}:{ROUTES}", "--routes", routes),
    )


def call(cluster: Cluster, subject: str, payload: object) -> Body:
    """Publishes a request in NATS' text protocol, and waits for the response in an inbox of its own."""
    text = json.dumps(payload)
    with socket.create_connection((cluster.address, CLIENTS), timeout=TIMEOUT) as connection, connection.makefile("rb") as file:
        inbox = f"inbox.{cluster.me}.{os.urandom(8).hex()}"
        file.readline()  # the server's INFO
        connection.sendall(f'CONNECT {{"verbose":false}}\r\nSUB {inbox} 1\r\nPUB {subject} {inbox} {len(text)}\r\n{text}\r\n'.encode())
        for line in file:
            if line.startswith(b"MSG"):
                return json.loads(file.read(int(line.split()[-1])))
    raise OSError("the connection was closed")


def checked(response: Body) -> Body:
    if "error" in response:
        raise OSError(response["error"])
    return response


def is_missing(response: Body) -> bool:
    return response.get("error", {}).get("code") == NOT_FOUND


def is_ready(cluster: Cluster) -> bool:
    stream = {"name": "numbers", "subjects": ["numbers"], "storage": "file", "num_replicas": len(cluster.addresses)}
    return "leader" in checked(call(cluster, "$JS.API.STREAM.CREATE.numbers", stream))["cluster"]


def read(cluster: Cluster) -> list[int]:
    info = call(cluster, "$JS.API.STREAM.INFO.numbers", {})
    if is_missing(info):  # a power failure can lose the whole stream
        return []
    sequence = range(1, checked(info)["state"]["last_seq"] + 1)
    responses = (call(cluster, "$JS.API.STREAM.MSG.GET.numbers", {"seq": position}) for position in sequence)
    return [int(base64.b64decode(checked(response)["message"]["data"])) for response in responses if not is_missing(response)]


def add(cluster: Cluster, element: int) -> None:
    checked(call(cluster, "numbers", element))


serve(start, is_ready, add, read)
