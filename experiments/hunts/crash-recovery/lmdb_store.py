#!/usr/bin/python3
"""Keeps a set in LMDB: `--writes pwrite`, or `--writes mmap` for MDB_WRITEMAP. Needs Debian's package python3-lmdb."""

import os
import sys

import lmdb

sys.dont_write_bytecode = True  # A later run must do the same as the first one.
from set_node import STORAGE, Acknowledge, number_of, record, serve, sync_directory  # noqa: E402

USES_WRITEMAP = {"pwrite": False, "mmap": True}[sys.argv[-1]]
environment = lmdb.open(STORAGE, map_size=8 << 20, writemap=USES_WRITEMAP)
# LMDB syncs neither a new file nor its directory. This happens before the first request, and so before the first fault.
if environment.info()["last_txnid"] == 0:
    environment.sync(True)
    os.fsync(os.open(STORAGE + "/data.mdb", os.O_RDONLY))
    sync_directory()


def add(number: int, acknowledge: Acknowledge) -> None:
    with environment.begin(write=True) as transaction:
        transaction.put(b"%08d" % number, record(number).encode())
    acknowledge()


def read() -> list[int]:
    with environment.begin() as transaction:
        return [number_of(value.decode()) for _, value in transaction.cursor()]


serve(add, read)
