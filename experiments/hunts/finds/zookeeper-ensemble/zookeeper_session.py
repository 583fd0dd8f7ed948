"""A blocking client of one ZooKeeper server. Unlike Kazoo, it has containers and TTLs, and neither threads nor retries."""

import io
import select
import socket
import struct
from typing import Any

CREATE, DELETE, GET_DATA, SET_DATA, GET_ACL, SET_ACL, GET_CHILDREN, SYNC = 1, 2, 4, 5, 6, 7, 8, 9
MULTI, RECONFIG, CREATE_CONTAINER, CREATE_TTL, CLOSE = 14, 16, 19, 21, -11
MODES = {"persistent": 0, "ephemeral": 1, "sequential": 2, "container": 4, "ttl": 5}
STAT = "czxid mzxid ctime mtime version cversion aversion ephemeralOwner dataLength numChildren pzxid".split()
ANY_VERSION, ALL_PERMISSIONS, NO_WATCH, TTL_MS = -1, 31, b"\0", 1500
SESSION_TIMEOUT_MS = 600_000  # The server lowers this to 20 ticks.
Request = tuple[int, bytes]  # the operation's code, and its body


class Rejected(Exception):
    """The server has responded with this error code."""


def encode(*fields: int | str) -> bytes:
    return b"".join(struct.pack(">i", field) if isinstance(field, int) else encode(len(field)) + field.encode() for field in fields)


def acl(permissions: int) -> bytes:
    return encode(1, permissions, "world", "anyone")


def create(path: str, data: str = "", mode: str = "persistent", permissions: int = ALL_PERMISSIONS) -> Request:
    body = encode(path, data) + acl(permissions) + encode(MODES[mode])
    if mode == "ttl":
        return CREATE_TTL, body + struct.pack(">q", TTL_MS)
    return CREATE_CONTAINER if mode == "container" else CREATE, body


def delete(path: str) -> Request:
    return DELETE, encode(path, ANY_VERSION)


def set_data(path: str, data: str) -> Request:
    return SET_DATA, encode(path, data, ANY_VERSION)


def set_acl(path: str, permissions: int) -> Request:
    return SET_ACL, encode(path) + acl(permissions) + encode(ANY_VERSION)


def multi(*requests: Request) -> Request:
    steps = b"".join(struct.pack(">i?i", code, False, -1) + body for code, body in requests)
    return MULTI, steps + struct.pack(">i?i", -1, True, -1)


def reconfig(members: list[str], version: int = ANY_VERSION) -> Request:
    null = -1
    return RECONFIG, encode(null, null, ",".join(members)) + struct.pack(">q", version)


class Response(io.BytesIO):
    def unpack(self, layout: str) -> tuple[Any, ...]:
        return struct.unpack(layout, self.read(struct.calcsize(layout)))

    def text(self) -> str:
        return self.read(max(0, self.unpack(">i")[0])).decode()


class Session:
    """It sends no pings, so it expires when it is idle."""

    def __init__(self, host: str, port: int = 2181, timeout_seconds: float = 2) -> None:
        self.address, self.timeout_seconds = (host, port), timeout_seconds
        self.id, self.password, self.xid = 0, b"", 0
        self.connect()

    def connect(self) -> None:
        """Resumes the session on a new connection. If it has expired, this begins a new one."""
        self.socket = socket.create_connection(self.address, self.timeout_seconds)
        self.input = self.socket.makefile("rb")
        response = self.exchange(struct.pack(">iqiqi16s?", 0, 0, SESSION_TIMEOUT_MS, self.id, 16, self.password, False))
        _, _, self.id, _, self.password = response.unpack(">iiqi16s")
        if self.id == 0:
            self.connect()

    def is_connected(self) -> bool:
        """Between requests, the socket is readable only if the server has closed it."""
        return not self.input.closed and not select.select([self.socket], [], [], 0)[0]

    def exchange(self, packet: bytes) -> Response:
        self.socket.sendall(encode(len(packet)) + packet)
        length = int.from_bytes(self.input.read(4), "big")
        response = self.input.read(length)
        if length == 0 or len(response) < length:
            raise ConnectionError("The server has closed the connection.")
        return Response(response)

    def send(self, request: Request) -> Response:
        code, body = request
        self.xid += 1
        response = self.exchange(encode(self.xid, code) + body)
        _, _, error = response.unpack(">iqi")
        if error:
            raise Rejected(error)
        return response

    def sync(self) -> None:
        self.send((SYNC, encode("/")))

    def children(self, path: str) -> list[str]:
        response = self.send((GET_CHILDREN, encode(path) + NO_WATCH))
        return sorted(response.text() for _ in range(response.unpack(">i")[0]))

    def get(self, path: str) -> dict[str, Any]:
        """Returns the data of a znode, and the fields of its Stat."""
        response = self.send((GET_DATA, encode(path) + NO_WATCH))
        return {"data": response.text().rstrip(), **dict(zip(STAT, response.unpack(">qqqqiiiqiiq")))}

    def permissions(self, path: str) -> int:
        return int(self.send((GET_ACL, encode(path))).unpack(">ii")[1])

    def close(self) -> None:
        self.input.close()
        self.socket.close()
