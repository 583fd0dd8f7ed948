#!/usr/bin/python3
"""A node for lin-kv that keeps its keys in etcd, and speaks gRPC with it."""

import io
import json
import os
import sys
from typing import Any

sys.dont_write_bytecode = True  # a later run must do the same as the first one
sys.path.insert(1, os.path.normpath(sys.path[0] + "/../../python"))
from adapter import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, TIMEOUT, Cluster, serve  # noqa: E402
from etcd import CLIENTS, start  # noqa: E402
from glomers import Failed  # noqa: E402

try:
    import grpc
except ModuleNotFoundError:
    sys.exit(
        f"{sys.executable} can't import grpc. "
        "On Debian and Ubuntu, install it with: sudo apt-get install python3-grpcio"
    )

# Only a server's own code says these, never gRPC's library: https://github.com/grpc/grpc/blob/master/doc/statuscodes.md
# After any other error, a write may have happened. Add ABORTED if your server has then undone everything.
REFUSED = (
    grpc.StatusCode.INVALID_ARGUMENT,
    grpc.StatusCode.NOT_FOUND,
    grpc.StatusCode.ALREADY_EXISTS,
    grpc.StatusCode.FAILED_PRECONDITION,
    grpc.StatusCode.OUT_OF_RANGE,
)
Fields = dict[int, Any]  # a message; etcd's rpc.proto numbers the fields


def encode(value: Any) -> bytes:
    return json.dumps(value).encode()


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def serialize(fields: Fields) -> bytes:
    message = b""
    for number, value in fields.items():
        if isinstance(value, int):
            message += varint(number << 3) + varint(value)
        else:
            content = serialize(value) if isinstance(value, dict) else value
            message += varint(number << 3 | 2) + varint(len(content)) + content
    return message


def read_varint(file: io.BytesIO) -> int:
    byte = file.read(1)[0]
    return byte if byte < 128 else byte - 128 + (read_varint(file) << 7)


def parse(message: bytes) -> Fields:
    """Messages in it stay bytes. Of a repeated field, only the last value counts."""
    fields: Fields = {}
    file = io.BytesIO(message)
    while file.tell() < len(message):
        tag, value = read_varint(file), read_varint(file)
        fields[tag >> 3] = file.read(value) if tag & 7 == 2 else value
    return fields


def call(cluster: Cluster, method: str, request: Fields) -> Fields:
    """With generated code, call your stub here, and drop the four functions above."""
    # Else the variable http_proxy counts, and the same seed can have another history in another folder.
    options = [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1)]
    with grpc.insecure_channel(f"{cluster.address}:{CLIENTS}", options) as channel:
        try:
            return parse(channel.unary_unary(f"/etcdserverpb.KV/{method}")(serialize(request), timeout=TIMEOUT))
        except grpc.RpcError as e:
            text = f"{e.code().name}: {e.details()}"
            raise (Failed(text) if e.code() in REFUSED else OSError(text)) from e


def read(cluster: Cluster, key: int) -> Any:
    found = call(cluster, "Range", {1: encode(key)}).get(2)  # kvs
    if not found:
        raise Failed("there is no such key", KEY_DOES_NOT_EXIST)
    return json.loads(parse(found)[5])  # value


def write(cluster: Cluster, key: int, value: int) -> None:
    call(cluster, "Put", {1: encode(key), 2: encode(value)})


def cas(cluster: Cluster, key: int, **values: int) -> None:
    is_expected = {2: 3, 3: encode(key), 7: encode(values["from"])}  # 3 compares values
    put = {2: {1: encode(key), 2: encode(values["to"])}}
    if not call(cluster, "Txn", {1: is_expected, 2: put}).get(2):  # succeeded
        raise Failed("it has another value", PRECONDITION_FAILED)


def is_ready(cluster: Cluster) -> bool:
    return bool(call(cluster, "Range", {1: encode("any")}))  # needs a leader


serve(start, is_ready, read, write, cas)
