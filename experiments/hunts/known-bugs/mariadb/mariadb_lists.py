"""A node for txn-list-append that runs each transaction in MariaDB, at the level REPEATABLE READ."""

import argparse
import os
import subprocess
import sys
import time
from typing import Any

import pymysql  # type: ignore[import]
from adapter import TXN_CONFLICT, Body, Cluster, keep_running, serve
from glomers import Failed

ROUND_TRIP_SECONDS = 0.01  # between an application and its database. Without it, transactions would not overlap.
CONFLICTS = (1020, 1205, 1213)  # ER_CHECKREAD, ER_LOCK_WAIT_TIMEOUT and ER_LOCK_DEADLOCK
parser = argparse.ArgumentParser()
parser.add_argument("--snapshot-isolation", required=True)
options = parser.parse_args()
os.environ["PATH"] += ":/usr/sbin"  # Debian's package has its server there.


def start(cluster: Cluster) -> None:
    data = cluster.storage + "/data"
    common = ["--no-defaults", f"--datadir={data}", "--innodb-buffer-pool-size=16M", "--innodb-log-file-size=4M", "--skip-name-resolve"]
    if not os.path.exists(data):
        subprocess.run(["mariadb-install-db", *common, "--skip-test-db"], stdout=sys.stderr, check=True)
    keep_running(
        *("mariadbd", *common, "--bind-address=127.0.0.1", f"--socket={data}/socket", "--skip-grant-tables"),
        *("--transaction-isolation=repeatable-read", f"--innodb-snapshot-isolation={options.snapshot_isolation}"),
    )


def connect() -> Any:
    """Closing the connection rolls its transaction back."""
    try:
        return pymysql.connect(host="127.0.0.1", user="root")
    except pymysql.Error as e:
        raise ConnectionRefusedError(e) from e


def is_ready(cluster: Cluster) -> bool:
    with connect() as connection, connection.cursor() as cursor:
        cursor.execute("CREATE DATABASE test")
        cursor.execute("CREATE TABLE test.lists (id int PRIMARY KEY, elements text)")
    return True


def apply(cursor: Any, function: str, key: int, element: int | None) -> list[Any]:
    if function == "r":
        cursor.execute(f"SELECT elements FROM test.lists WHERE id = {key}")
        row = cursor.fetchone()
        return [function, key, list(map(int, row[0].split())) if row else None]
    cursor.execute(f"INSERT INTO test.lists VALUES ({key}, '{element}') ON DUPLICATE KEY UPDATE elements = concat(elements, ' {element}')")
    return [function, key, element]


def txn(cluster: Cluster, txn: list[Any]) -> Body:
    results = []
    try:
        with connect() as connection, connection.cursor() as cursor:
            for micro_op in txn:
                results.append(apply(cursor, *micro_op))
                time.sleep(ROUND_TRIP_SECONDS)
            connection.commit()
    except pymysql.Error as e:
        if e.args[0] in CONFLICTS:
            raise Failed(e, TXN_CONFLICT) from e
        raise
    return {"txn": results}


serve(start, is_ready, txn)
