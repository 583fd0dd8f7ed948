"""Deletes a member between two RENAMEs, and between two COPYs. Exits with 0 only if the member returns both times."""

import socket
import subprocess
import sys
import tempfile
import time

from resp_client import Connection

RENAME = ["HSET a gone 1 kept 2", "RENAME a b", "HDEL b gone", "RENAME b a", "HLEN a", "HKEYS a"]
COPY = ["SADD live gone kept", "COPY live backup", "SREM live gone", "COPY live backup REPLACE", "SCARD backup", "SMEMBERS backup"]


def connect(server: subprocess.Popen[bytes], port: int) -> Connection:
    while server.poll() is None:
        try:
            return Connection("127.0.0.1", port)
        except ConnectionRefusedError:
            time.sleep(0.2)
    sys.exit("Kvrocks has not started.")


def member_returns(connection: Connection, commands: list[str]) -> bool:
    for command in commands:
        reply = connection.call(command)
        print(f"{command:26}{reply}")
    return "gone" in reply


with socket.create_server(("127.0.0.1", 0)) as unused:
    port = unused.getsockname()[1]
with tempfile.TemporaryDirectory() as data:
    with subprocess.Popen(["kvrocks", "--bind", "127.0.0.1", "--port", str(port), "--dir", data], stdout=subprocess.DEVNULL) as server:
        try:
            connection = connect(server, port)
            results = [member_returns(connection, commands) for commands in (RENAME, COPY)]
        finally:
            server.kill()
sys.exit(0 if all(results) else 1)
