#!/usr/bin/env python3
"""Keeps a set in SQLite: `--journal wal` or `--journal delete`. SQLite's own log goes to stderr, and shows its recovery."""

import ctypes
import functools
import sys

sys.dont_write_bytecode = True  # A later run must do the same as the first one.
from set_node import STORAGE, Acknowledge, number_of, record, serve  # noqa: E402

SQLITE_CONFIG_LOG = 16
JOURNAL = sys.argv[-1]
# With a rollback journal, a commit is the deletion of the journal, and only EXTRA syncs the directory after that.
SYNCHRONOUS = {"wal": "FULL", "delete": "EXTRA"}[JOURNAL]


def log(context: int, code: int, message: bytes) -> None:
    print(f"sqlite {code}: {message.decode()}", file=sys.stderr, flush=True)


# The log must be configured before the module sqlite3 initializes the library.
log_callback = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_int, ctypes.c_char_p)(log)
ctypes.CDLL("libsqlite3.so.0").sqlite3_config(SQLITE_CONFIG_LOG, log_callback, None)
import sqlite3  # noqa: E402


@functools.cache
def database() -> sqlite3.Connection:
    """Opens the database for the first request, so that the power can also fail during the recovery."""
    connection = sqlite3.connect(STORAGE + "/numbers.db", isolation_level=None)
    connection.execute(f"PRAGMA synchronous = {SYNCHRONOUS}")
    connection.execute(f"PRAGMA journal_mode = {JOURNAL}")
    connection.execute("PRAGMA wal_autocheckpoint = 16")  # Frequent checkpoints are hit by more power failures.
    connection.execute("CREATE TABLE IF NOT EXISTS numbers (record TEXT)")
    return connection


def add(number: int, acknowledge: Acknowledge) -> None:
    database().execute("INSERT INTO numbers VALUES (?)", (record(number),))
    acknowledge()


def read() -> list[int]:
    problems = database().execute("PRAGMA integrity_check").fetchall()
    if problems != [("ok",)]:
        sys.exit(f"The database is corrupt: {problems}")
    return [number_of(text) for (text,) in database().execute("SELECT record FROM numbers")]


serve(add, read)
