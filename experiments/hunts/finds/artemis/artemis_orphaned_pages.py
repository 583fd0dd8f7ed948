"""Traces a real broker, empties its address.txt if it has not synced that file, and starts it on the resulting files.

The argument is the Java class that runs the broker.
Exits with 0 only if acknowledged messages are then missing, whereas an untouched copy of the files has them all.
"""

import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path


def run_broker(action: str, instance: Path, *wrapper: str) -> int:
    java = ["java", "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error"]
    return int(subprocess.check_output([*wrapper, *java, sys.argv[1], action, instance]))


def count_syncs(trace: str, suffix: str) -> int:
    """Counts the calls that can make a file with this suffix durable."""
    name = re.escape(suffix)
    return len(re.findall(rf"sync\(.*{name}|{name}.*O_D?SYNC|\bsync\(|syncfs\(", trace))


def loses_messages(scratch: Path) -> bool:
    instance, copy, trace = scratch / "instance", scratch / "copy", scratch / "trace"
    strace = ["strace", "-f", "-y", "--seccomp-bpf", "-e", "trace=openat,fsync,fdatasync,sync,syncfs", "-o", str(trace)]
    sent = run_broker("send", instance, *strace)
    page_syncs, address_syncs = (count_syncs(trace.read_text(), suffix) for suffix in (".page", "address.txt"))
    print(f"{sent} messages are acknowledged, after {page_syncs} syncs of the page file and {address_syncs} of address.txt.")
    if address_syncs or not page_syncs:
        return False
    shutil.copytree(instance, copy)
    for file in instance.rglob("address.txt"):
        file.write_bytes(b"")
    with_content, without_content = run_broker("receive", copy), run_broker("receive", instance)
    print(f"With that file's content, the restarted broker delivers {with_content} messages. Without it, it delivers {without_content}.")
    return without_content < with_content == sent


with tempfile.TemporaryDirectory() as directory:
    sys.exit(0 if loses_messages(Path(directory)) else 1)
