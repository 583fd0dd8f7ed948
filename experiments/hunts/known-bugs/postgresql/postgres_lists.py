"""A node for txn-list-append that runs each transaction in PostgreSQL, at the level SERIALIZABLE."""

import time
from typing import Any

from adapter import TXN_CONFLICT, Body, Cluster, serve
from glomers import Failed
from single_postgres import Session, SqlError, session, start

ROUND_TRIP_SECONDS = 0.01  # between an application and its database. Without it, transactions would not overlap.
TRANSACTION_ROLLBACK = "40"  # the class of SQLSTATE for serialization failures and deadlocks


def is_ready(cluster: Cluster) -> bool:
    with session() as database:
        database.execute("CREATE TABLE lists (key int PRIMARY KEY, elements text)")
    return True


def apply(database: Session, function: str, key: int, element: int | None) -> list[Any]:
    if function == "r":
        rows = database.execute(f"SELECT elements FROM lists WHERE key = {key}")
        return [function, key, list(map(int, rows[0].split())) if rows else None]
    update = f"UPDATE SET elements = lists.elements || ' {element}'"
    database.execute(f"INSERT INTO lists VALUES ({key}, '{element}') ON CONFLICT (key) DO {update}")
    return [function, key, element]


def txn(cluster: Cluster, txn: list[Any]) -> Body:
    results = []
    try:
        with session() as database:
            database.execute("BEGIN ISOLATION LEVEL SERIALIZABLE")
            for micro_op in txn:
                results.append(apply(database, *micro_op))
                time.sleep(ROUND_TRIP_SECONDS)
            database.execute("COMMIT")
    except SqlError as e:
        if e.state.startswith(TRANSACTION_ROLLBACK):
            raise Failed(e, TXN_CONFLICT) from e
        raise
    return {"txn": results}


serve(start, is_ready, txn)
