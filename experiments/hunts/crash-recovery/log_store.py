#!/usr/bin/env python3
"""Keeps a set in a write-ahead log, as etcd does: records with checksums, in preallocated segments.

Without arguments, the program is correct. `--bug NAME` plants one of the bugs in BUGS.
"""

import os
import struct
import sys
import zlib
from collections.abc import Iterator

sys.dont_write_bytecode = True  # A later run must do the same as the first one.
from set_node import STORAGE, Acknowledge, number_of, record, serve, sync_directory  # noqa: E402

BUGS = ["none", "acknowledge-before-sync", "no-checksum", "ignore-sync-error"]
BUG = BUGS[BUGS.index(sys.argv[-1])] if sys.argv[1:] else "none"
WAL = STORAGE + "/wal"
SEGMENT_BYTES = 32 * 1024
HEADER = struct.Struct("<II")  # The length and the checksum of the payload.


def replay(segment: bytes) -> Iterator[int]:
    """Reads records up to the first one that is empty or torn. No later record of that segment was acknowledged."""
    offset = 0
    while offset + HEADER.size <= len(segment):
        length, checksum = HEADER.unpack_from(segment, offset)
        offset += HEADER.size + length
        payload = segment[offset - length:offset]
        if length == 0 or len(payload) < length:
            return
        if zlib.crc32(payload) != checksum and BUG != "no-checksum":
            return
        yield number_of(payload.decode())


class Log:
    def __init__(self) -> None:
        os.makedirs(WAL, exist_ok=True)
        names = sorted(os.listdir(WAL))
        self.numbers: set[int] = set()
        for name in names:
            with open(f"{WAL}/{name}", "rb") as segment:
                self.numbers.update(replay(segment.read()))
        self.last_segment = int(names[-1]) if names else 0
        # The first append begins a new segment. The old one may end with a torn record, or with one whose sync failed.
        self.file = -1
        self.offset = SEGMENT_BYTES

    def begin_segment(self) -> None:
        if self.file >= 0:
            os.close(self.file)
        self.last_segment += 1
        self.file = os.open(f"{WAL}/{self.last_segment:04}", os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o644)
        self.offset = 0
        os.posix_fallocate(self.file, 0, SEGMENT_BYTES)
        self.sync()
        sync_directory(WAL)
        sync_directory(STORAGE)

    def sync(self) -> None:
        try:
            os.fdatasync(self.file)
        except OSError as error:
            if BUG != "ignore-sync-error":
                raise
            print(f"The sync failed ({error}). The next one will write the data.", file=sys.stderr)

    def add(self, number: int, acknowledge: Acknowledge) -> None:
        payload = record(number).encode()
        data = HEADER.pack(len(payload), zlib.crc32(payload)) + payload
        if self.offset + len(data) > SEGMENT_BYTES:
            self.begin_segment()
        while data:
            written = os.pwrite(self.file, data, self.offset)
            self.offset += written
            data = data[written:]
        self.numbers.add(number)
        if BUG == "acknowledge-before-sync":
            acknowledge()
            self.sync()
        else:
            self.sync()
            acknowledge()


try:
    log = Log()
    serve(log.add, lambda: list(log.numbers))
except OSError as error:
    # Linux drops the dirty pages of a failed sync, so the only safe way to continue is to recover from the log.
    sys.exit(f"The disk has failed: {error}")
