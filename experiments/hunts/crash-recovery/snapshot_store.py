#!/usr/bin/env python3
"""Keeps a set in one JSON file, which it replaces after each change, as many programs do with their state.

Without arguments, the program is correct. `--bug NAME` plants one of the bugs in BUGS.
"""

import json
import os
import sys

sys.dont_write_bytecode = True  # A later run must do the same as the first one.
from set_node import STORAGE, Acknowledge, serve, sync_directory  # noqa: E402

BUGS = ["none", "no-directory-sync", "rename-before-sync", "overwrite-in-place"]
BUG = BUGS[BUGS.index(sys.argv[-1])] if sys.argv[1:] else "none"
STATE = STORAGE + "/state.json"
TEMPORARY = STATE + ".tmp"


def load() -> list[int]:
    try:
        with open(STATE) as file:
            return list(json.loads(file.read() or "[]"))
    except FileNotFoundError:
        return []


def save() -> None:
    with open(STATE if BUG == "overwrite-in-place" else TEMPORARY, "w") as file:
        json.dump(numbers, file)
        file.flush()
        if BUG == "rename-before-sync":
            os.rename(TEMPORARY, STATE)
        os.fsync(file.fileno())
    if BUG not in ("overwrite-in-place", "rename-before-sync"):
        os.rename(TEMPORARY, STATE)
    if BUG != "no-directory-sync":
        sync_directory()


def add(number: int, acknowledge: Acknowledge) -> None:
    numbers.append(number)
    save()
    acknowledge()


try:
    numbers = load()
    serve(add, lambda: numbers)
except OSError as error:
    sys.exit(f"The disk has failed: {error}")
