"""Traces a real broker, takes back the writes that it has not synced to db-1.log, and starts it on the resulting files.

The argument is the Java class that runs the broker.
Exits with 0 only if committed messages are then missing, whereas an untouched copy of the files has them all.
"""

import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

# Each write to the journal ends with a marker of this length, which the next write overwrites.
END_MARKER_BYTES = 5


def run_broker(action: str, data: Path, *wrapper: str) -> int:
    java = ["java", "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error"]
    return int(subprocess.check_output([*wrapper, *java, sys.argv[1], action, data]))


def unsynced_writes(trace: str) -> list[range]:
    """Returns the ranges of bytes that were written after the last sync."""
    if re.search("O_D?SYNC", trace):
        return []
    writes: list[range] = []
    positions: dict[str, int] = {}
    for call, descriptor, result in re.findall(r"(\w+)\((\d+).*= (\d+)", trace):
        if call == "lseek":
            positions[descriptor] = int(result)
        elif call == "write":
            start = positions.get(descriptor, 0)
            positions[descriptor] = start + int(result)
            writes.append(range(start, positions[descriptor]))
        elif call in ("fsync", "fdatasync"):
            writes.clear()
    return writes


def take_back(journal: Path, start: int, stop: int) -> None:
    """Restores what the preallocated file held at its last sync: the end marker, followed by zeros."""
    content = bytearray(journal.read_bytes())
    content[start:stop] = content[stop - END_MARKER_BYTES:stop].ljust(stop - start, b"\0")
    journal.write_bytes(content)


def loses_messages(scratch: Path) -> bool:
    data, copy, trace = scratch / "data", scratch / "copy", scratch / "trace"
    journal = data / "localhost/KahaDB/db-1.log"
    strace = ["strace", "-f", "-z", "--seccomp-bpf", "-s0", "-e", "trace=openat,lseek,write,fsync,fdatasync"]
    committed = run_broker("send", data, *strace, "-P", str(journal), "-o", str(trace))
    writes = unsynced_writes(trace.read_text())
    print(f"{committed} messages are committed, and {sum(map(len, writes))} bytes of db-1.log are not synced.")
    if not writes:
        return False
    shutil.copytree(data, copy)
    take_back(journal, writes[0].start, writes[-1].stop)
    with_writes, without_writes = run_broker("receive", copy), run_broker("receive", data)
    print(f"With those bytes, the restarted broker delivers {with_writes} messages. Without them, it delivers {without_writes}.")
    return without_writes < with_writes == committed


with tempfile.TemporaryDirectory() as directory:
    sys.exit(0 if loses_messages(Path(directory).resolve()) else 1)
