"""Starts a single PostgreSQL server, and keeps a pool of connections to it."""

import os
import socket
import struct
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager

from adapter import Cluster, keep_running

PORT = 5432
# A search of the PATH would silently skip a directory that this user may not read, and start another release.
PROGRAMS = os.environ["SERVER_RELEASE"] + "/bin"
# A small server starts faster.
SETTINGS = ["shared_buffers=4MB", "max_connections=40", "max_prepared_transactions=40", "unix_socket_directories="]


class SqlError(OSError):
    def __init__(self, fields: dict[bytes, str]) -> None:
        super().__init__(fields[b"M"])
        self.state = fields[b"C"]


class Session:
    """A connection that speaks the simple query protocol."""

    def __init__(self) -> None:
        with socket.create_connection(("127.0.0.1", PORT)) as connection:
            self.stream = connection.makefile("rwb")
        self.exchange(b"", b"\0\3\0\0user\0postgres\0\0")

    def execute(self, sql: str) -> list[str]:
        """Returns the first column of the rows."""
        return self.exchange(b"Q", sql.encode() + b"\0")

    def exchange(self, kind: bytes, body: bytes) -> list[str]:
        self.stream.write(kind + struct.pack("!i", len(body) + 4) + body)
        self.stream.flush()
        rows, error = [], None
        while kind != b"Z" and (header := self.stream.read(5)):
            kind, length = struct.unpack("!ci", header)
            body = self.stream.read(length - 4)
            if kind == b"D":
                rows.append(body[6:].decode())
            elif kind == b"E":
                error = SqlError({field[:1]: field[1:].decode() for field in body.split(b"\0")})
        if error or kind != b"Z":
            raise error or OSError("the connection was closed")
        return rows


idle: list[Session] = []


@contextmanager
def session() -> Iterator[Session]:
    """Lends a connection. After an error, the connection is closed, which also rolls its transaction back."""
    try:
        lent = idle.pop()
    except IndexError:
        lent = Session()
    try:
        yield lent
    except OSError:
        lent.stream.close()
        raise
    idle.append(lent)


def start(cluster: Cluster) -> None:
    data = cluster.storage + "/data"
    if not os.path.exists(data):
        initdb = [PROGRAMS + "/initdb", "-D", data, "-U", "postgres", "-A", "trust", "--no-sync", "--no-locale"]
        subprocess.run(initdb, stdout=sys.stderr, check=True)
        os.sync()  # The test begins with an installation that is durable.
    if os.path.exists(data + "/postmaster.pid"):
        os.remove(data + "/postmaster.pid")  # A power failure can leave it empty, and PostgreSQL then refuses to start.
    keep_running(PROGRAMS + "/postgres", "-D", data, "-h", "127.0.0.1", *(f"--{setting}" for setting in SETTINGS))
