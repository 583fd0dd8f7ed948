#!/usr/bin/python3
"""A node that keeps numbers in PostgreSQL. The first has the primary, and the second a standby that takes over if it loses it.

PostgreSQL refuses to run as root, so experiments give this node `user: nobody`.
"""

import argparse
import glob
import os
import select
import subprocess
import sys
import threading
import time
from contextlib import closing
from typing import Any

sys.dont_write_bytecode = True  # a later run must do the same as the first one
sys.path.insert(1, os.path.normpath(sys.path[0] + "/../python"))
import psycopg2.extensions  # noqa: E402
from adapter import TIMEOUT, Cluster, keep_running, require, serve  # noqa: E402

PORT = 5432
PATIENCE = 2  # seconds without the primary
parser = argparse.ArgumentParser()
parser.add_argument("--synchronous-commit", default="on", help="what a commit waits for: local, or on, which includes the standby")
options = parser.parse_args()
# Debian's packages have their programs there.
os.environ["PATH"] += "".join(":" + folder for folder in sorted(glob.glob("/usr/lib/postgresql/*/bin"), reverse=True))


def wait_for_server(connection: Any) -> None:
    """libpq has no timeout for a response, and would wait without end for a commit that no standby acknowledges."""
    while (state := connection.poll()) != psycopg2.extensions.POLL_OK:
        reads, writes = ([connection], []) if state == psycopg2.extensions.POLL_READ else ([], [connection])
        if not any(select.select(reads, writes, [], TIMEOUT)):
            raise TimeoutError("the server did not respond")


def query(host: str, statement: str, *values: Any) -> list[Any]:
    """Runs a statement on a new connection, and returns the first column."""
    try:
        connection = psycopg2.connect(host=host, port=PORT, user="postgres", sslmode="disable", gssencmode="disable")
    except psycopg2.OperationalError as error:
        raise ConnectionRefusedError(str(error)) from error  # The statement has not been sent.
    with closing(connection):
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute(statement, values)
        return [row[0] for row in cursor] if cursor.description else []


def start(cluster: Cluster) -> None:
    require("postgres")
    data, (primary, _) = cluster.storage + "/data", cluster.addresses.values()
    is_primary = cluster.address == primary
    if not os.path.exists(data):
        if is_primary:
            if execute("initdb", "-D", data, "-U", "postgres", "-A", "trust", "--no-sync", "--wal-segsize=1"):
                sys.exit("initdb failed. This log says why")
            with open(data + "/pg_hba.conf", "a") as f:
                f.write("host all,replication all all trust\n")
        else:
            while execute("pg_basebackup", "-h", primary, "-U", "postgres", "-D", data, "-R", "-c", "fast", "--no-sync"):
                time.sleep(0.1)  # the primary has not started
    keep_running(
        *("postgres", "-D", data, "-h", cluster.address, "-p", str(PORT), "-k", ""),
        *("-c", "synchronous_commit=" + options.synchronous_commit),
        *("-c", "synchronous_standby_names=" + ("*" if is_primary else "")),
    )
    if not is_primary:
        threading.Thread(target=take_over, args=(cluster, primary), daemon=True).start()


def execute(*command: str) -> int:
    return subprocess.run(command, stdout=sys.stderr).returncode


def take_over(cluster: Cluster, primary: str) -> None:
    """What an administrator, or a program such as Patroni, does: PostgreSQL itself never decides this."""
    last = time.monotonic()
    while time.monotonic() < last + PATIENCE:
        if is_in_recovery(primary) is not None:
            last = time.monotonic()
        time.sleep(0.2)
    if is_in_recovery(cluster.address):
        query(cluster.address, "SELECT pg_promote(false)")


def is_in_recovery(address: str) -> bool | None:
    """None if nobody knows."""
    try:
        return query(address, "SELECT pg_is_in_recovery()") == [True]
    except (OSError, psycopg2.Error):
        return None


def is_ready(cluster: Cluster) -> bool:
    primary = next(iter(cluster.addresses.values()))
    if cluster.address == primary:
        query(primary, "CREATE TABLE IF NOT EXISTS numbers (number int)")
    return query(primary, "SELECT state FROM pg_stat_replication") == ["streaming"]


def current_primary(cluster: Cluster) -> str:
    """As libpq does with several hosts and target_session_attrs=read-write: the first that takes writes."""
    primary, standby = cluster.addresses.values()
    return standby if is_in_recovery(standby) is False else primary


def add(cluster: Cluster, element: int) -> None:
    query(current_primary(cluster), "INSERT INTO numbers VALUES (%s)", element)


def read(cluster: Cluster) -> list[int]:
    return sorted(query(current_primary(cluster), "SELECT number FROM numbers"))


psycopg2.extensions.set_wait_callback(wait_for_server)
serve(start, is_ready, add, read)
