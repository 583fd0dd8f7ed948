#!/usr/bin/env python3
"""A node for lin-kv that keeps its keys in etcd."""

import base64
import http.client
import json
import os
import sys
from contextlib import closing
from typing import Any

sys.dont_write_bytecode = True  # a later run must do the same as the first one
sys.path.insert(1, os.path.normpath(sys.path[0] + "/../../python"))
from adapter import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, TIMEOUT, Body, Cluster, keep_running, serve  # noqa: E402
from glomers import Failed  # noqa: E402

CLIENTS, PEERS = 2379, 2380


def start(cluster: Cluster) -> None:
    client, peer = f"http://{cluster.address}:{CLIENTS}", f"http://{cluster.address}:{PEERS}"
    everyone = ",".join(f"{node}=http://{address}:{PEERS}" for node, address in cluster.addresses.items())
    keep_running(
        *("etcd", "--name", cluster.me, "--data-dir", cluster.storage + "/etcd", "--initial-cluster", everyone),
        *("--listen-client-urls", client, "--advertise-client-urls", client),
        *("--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer),
        *("--logger", "zap", "--log-outputs", "stderr"),
    )


def call(cluster: Cluster, operation: str, **request: Any) -> Body:
    """Uses etcd's JSON gateway."""
    with closing(http.client.HTTPConnection(cluster.address, CLIENTS, timeout=TIMEOUT)) as connection:
        connection.request("POST", "/v3/" + operation, json.dumps(request))
        response = connection.getresponse()
        text = response.read().decode()
    if response.status != http.HTTPStatus.OK:
        raise OSError(text)
    return json.loads(text)


def is_ready(cluster: Cluster) -> bool:
    return bool(call(cluster, "kv/range", key=encode("any")))  # needs a leader


def encode(value: Any) -> str:
    return base64.b64encode(json.dumps(value).encode()).decode()


def decode(text: str) -> Any:
    return json.loads(base64.b64decode(text))


def read(cluster: Cluster, key: int) -> Any:
    found = call(cluster, "kv/range", key=encode(key)).get("kvs")
    if not found:
        raise Failed("there is no such key", KEY_DOES_NOT_EXIST)
    return decode(found[0]["value"])


def write(cluster: Cluster, key: int, value: int) -> None:
    call(cluster, "kv/put", key=encode(key), value=encode(value))


def cas(cluster: Cluster, key: int, **values: int) -> None:
    is_expected = {"key": encode(key), "target": "VALUE", "result": "EQUAL", "value": encode(values["from"])}
    put = {"request_put": {"key": encode(key), "value": encode(values["to"])}}
    if not call(cluster, "kv/txn", compare=[is_expected], success=[put]).get("succeeded"):
        raise Failed("it has another value", PRECONDITION_FAILED)


if __name__ == "__main__":
    serve(start, is_ready, read, write, cas)
