"""A node that keeps numbers in an SQLite database in WAL mode."""

import argparse
import os
import sqlite3

from set_node import STORAGE, Acknowledge, serve

parser = argparse.ArgumentParser()
parser.add_argument("--synchronous", required=True)
options = parser.parse_args()

is_first_start = not os.listdir(STORAGE)
database = sqlite3.connect(STORAGE + "/numbers.db", isolation_level=None)
database.execute(f"PRAGMA synchronous = {options.synchronous}")
if is_first_start:
    database.execute("PRAGMA journal_mode = WAL")
    database.execute("CREATE TABLE numbers (number INTEGER)")
    os.sync()  # The test begins with an installation that is durable.


def add(number: int, acknowledge: Acknowledge) -> None:
    database.execute("INSERT INTO numbers VALUES (?)", (number,))
    acknowledge()


serve(add, lambda: [number for (number,) in database.execute("SELECT number FROM numbers")])
