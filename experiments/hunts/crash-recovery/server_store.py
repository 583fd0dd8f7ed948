#!/usr/bin/env python3
"""Keeps a set in a single server: `--server postgresql`, `--server etcd` or `--server redis`.

The node exits if its server does, so a server that cannot recover is reported as a crash. The servers' logs are small, so
that power failures also hit checkpoints, snapshots and rewrites.
"""

import binascii
import io
import json
import os
import socket
import struct
import sys
import time

sys.dont_write_bytecode = True  # A later run must do the same as the first one.
from set_node import STORAGE, Acknowledge, number_of, record, serve  # noqa: E402

DATA = STORAGE + "/data"
NOBODY = 65534
Stream = io.BufferedRWPair


def spawn(command: str, user: int = 0) -> int:
    """Starts a program whose output goes to the node's log. As root, it runs as this user."""
    child = os.fork()
    if child == 0:
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)
        os.chdir(STORAGE)
        if os.geteuid() == 0:
            os.setuid(user)
        os.execvp(command.split()[0], command.split())
    return child


class Redis:
    port = 6379

    def start(self) -> int:
        return spawn(
            "redis-server --bind 127.0.0.1 --appendonly yes --appendfsync always"
            " --auto-aof-rewrite-min-size 64kb --auto-aof-rewrite-percentage 10"
        )

    def greet(self, stream: Stream) -> bool:
        return self.send(stream, "PING") == b"+PONG"

    def send(self, stream: Stream, command: str) -> bytes:
        stream.write(command.encode() + b"\r\n")
        stream.flush()
        return stream.readline().strip()

    def add(self, stream: Stream, number: int) -> None:
        response = self.send(stream, f"SADD numbers {record(number)}")
        if not response.startswith(b":"):
            sys.exit(f"Redis responded with {response!r}")

    def read(self, stream: Stream) -> list[str]:
        count = int(self.send(stream, "SMEMBERS numbers")[1:])
        return [stream.readline().strip().decode() for _ in range(2 * count)][1::2]


class Etcd:
    port = 2379

    def start(self) -> int:
        return spawn(
            "etcd --data-dir data --logger zap --snapshot-count 50 --heartbeat-interval 10 --election-timeout 50"
            " --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379"
            " --listen-peer-urls http://127.0.0.1:2380"
        )

    def greet(self, stream: Stream) -> bool:
        return True

    def post(self, stream: Stream, path: str, **fields: str) -> bytes:
        body = json.dumps({name: binascii.b2a_base64(text.encode(), newline=False).decode() for name, text in fields.items()})
        head = f"POST /v3/kv/{path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {len(body)}\r\n\r\n"
        stream.write((head + body).encode())
        stream.flush()
        status, *headers = iter(lambda: stream.readline().strip().lower(), b"")
        lengths = [int(header.split()[1]) for header in headers if header.startswith(b"content-length:")]
        response = stream.read(lengths[0]) if lengths else b""
        while not lengths and (chunk := stream.read(int(stream.readline(), 16) + 2)[:-2]):
            response += chunk
        if status.split()[1] != b"200":
            sys.exit(f"etcd responded with {response!r}")
        return response

    def add(self, stream: Stream, number: int) -> None:
        self.post(stream, "put", key=f"n{number}", value=record(number))

    def read(self, stream: Stream) -> list[str]:
        pairs = json.loads(self.post(stream, "range", key="n", range_end="o")).get("kvs", [])
        return [binascii.a2b_base64(pair["value"]).decode() for pair in pairs]


class PostgreSql:
    port = 5432

    def start(self) -> int:
        versions = "/usr/lib/postgresql"  # Debian's packages have their programs there.
        os.environ["PATH"] += "".join(f":{versions}/{version}/bin" for version in os.listdir(versions))
        if not os.path.exists(DATA):
            if os.geteuid() == 0:
                os.chown(STORAGE, NOBODY, NOBODY)
            initdb = spawn("initdb -D data -U postgres -A trust --no-sync --no-locale --wal-segsize=1 --data-checksums", NOBODY)
            if os.waitpid(initdb, 0)[1] != 0:
                sys.exit("initdb failed. This log says why.")
            os.sync()
        if os.path.exists(DATA + "/postmaster.pid"):
            os.remove(DATA + "/postmaster.pid")  # A power failure can leave it empty, and PostgreSQL then refuses to start.
        return spawn(
            "postgres -D data -h 127.0.0.1 -c unix_socket_directories= -c shared_buffers=1MB -c max_connections=5"
            " -c autovacuum=off -c max_wal_senders=0 -c max_worker_processes=0 -c min_wal_size=2MB -c max_wal_size=2MB"
            " -c recovery_init_sync_method=syncfs -c dynamic_shared_memory_type=mmap",
            NOBODY,
        )

    def greet(self, stream: Stream) -> bool:
        startup = b"\0\3\0\0user\0postgres\0\0"
        stream.write(struct.pack("!i", len(startup) + 4) + startup)
        if self.responses(stream) is None:
            return False
        self.query(stream, "CREATE TABLE IF NOT EXISTS numbers (record text PRIMARY KEY)")
        return True

    def responses(self, stream: Stream) -> list[str] | None:
        """Returns the first column of the rows, or None after an error, which the server's log has."""
        stream.flush()
        rows: list[str] = []
        while True:
            kind, length = struct.unpack("!ci", stream.read(5) or b"E\0\0\0\4")
            body = stream.read(length - 4)
            if kind == b"D":
                rows.append(body[6:].decode())
            elif kind in b"EZ":
                return rows if kind == b"Z" else None

    def query(self, stream: Stream, sql: str) -> list[str]:
        stream.write(b"Q" + struct.pack("!i", len(sql) + 5) + sql.encode() + b"\0")
        rows = self.responses(stream)
        if rows is None:
            sys.exit("A statement failed. This log says why.")
        return rows

    def add(self, stream: Stream, number: int) -> None:
        self.query(stream, f"INSERT INTO numbers VALUES ('{record(number)}')")

    def read(self, stream: Stream) -> list[str]:
        return self.query(stream, "SELECT record FROM numbers")


SERVERS: dict[str, Redis | Etcd | PostgreSql] = {"redis": Redis(), "etcd": Etcd(), "postgresql": PostgreSql()}
server = SERVERS[sys.argv[-1]]
is_first_start = not os.listdir(STORAGE)
process = server.start()
connections: list[Stream] = []


def connection() -> Stream:
    """Waits until the server has recovered."""
    while not connections:
        if os.waitpid(process, os.WNOHANG)[0]:
            sys.exit("The server has exited. This log says why.")
        try:
            with socket.socket() as client:
                client.connect(("127.0.0.1", server.port))
                stream = client.makefile("rwb")
            if server.greet(stream):
                connections.append(stream)
                break
            stream.close()
        except ConnectionError:
            pass
        time.sleep(0.04)
    return connections[0]


def add(number: int, acknowledge: Acknowledge) -> None:
    server.add(connection(), number)
    acknowledge()


# After a restart, the node responds to init at once, so that the power can also fail during the recovery.
if is_first_start:
    connection()
serve(add, lambda: [number_of(text) for text in server.read(connection())])
