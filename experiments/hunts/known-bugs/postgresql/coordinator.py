"""The operations of postgresql-two-phase.yaml, which commit each number in two phases."""

import time
from typing import Any

import glomers
import psycopg2

OTHERS_SECONDS = 0.1  # After each step, a coordinator would take the same step with the other participants.


def connect() -> Any:
    database = psycopg2.connect(host="db", user="postgres", connect_timeout=2)
    database.autocommit = True
    return database


def execute(database: Any, sql: str) -> list[Any]:
    """Returns the first column of the rows."""
    with database.cursor() as cursor:
        cursor.execute(sql)
        return [row[0] for row in cursor] if cursor.description else []


def add(database: Any, number: int) -> None:
    execute(database, f"BEGIN; INSERT INTO numbers VALUES ({number})")
    time.sleep(OTHERS_SECONDS)
    execute(database, f"PREPARE TRANSACTION '{number}'")
    time.sleep(OTHERS_SECONDS)
    execute(database, f"COMMIT PREPARED '{number}'")


def checkpoint(database: Any) -> None:
    execute(database, "CHECKPOINT")


def vacuum(database: Any) -> None:
    execute(database, "VACUUM numbers")


def read(database: Any) -> list[int]:
    return execute(database, "SELECT number FROM numbers")


execute(connect(), "CREATE TABLE numbers (number int PRIMARY KEY)")
glomers.serve(add, checkpoint, vacuum, read, connect=connect)
