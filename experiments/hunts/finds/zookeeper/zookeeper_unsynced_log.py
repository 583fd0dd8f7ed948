"""Shows that ZooKeeper serves a recovered transaction without syncing it, and cannot start if a power failure then loses it."""

import logging
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss

logging.disable()
temporary = tempfile.TemporaryDirectory()
work = Path(temporary.name)
log, snapshot, trace = work / "version-2/log.1", work / "version-2/snapshot.2", work / "trace"
with socket.create_server(("127.0.0.1", 0)) as probe:
    port = probe.getsockname()[1]
(work / "zoo.cfg").write_text(f"dataDir={work}\nclientPort={port}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n")
SERVER = ["java", "-XX:TieredStopAtLevel=1", "org.apache.zookeeper.server.ZooKeeperServerMain", f"{work}/zoo.cfg"]


@contextmanager
def server(*strace_options: str) -> Iterator[KazooClient]:
    """Runs the server under strace, and kills it at the end."""
    strace = ["strace", "-f", "-y", "-o", str(trace), "-e", "trace=fsync,fdatasync,sync,syncfs,msync", *strace_options]
    with subprocess.Popen(strace + SERVER, stderr=subprocess.DEVNULL, start_new_session=True) as process:
        client = KazooClient(f"127.0.0.1:{port}", timeout=60, connection_retry={"max_tries": -1, "max_delay": 1})
        try:
            client.start(timeout=300)
            yield client
        finally:
            os.killpg(process.pid, signal.SIGKILL)
            client.stop()


with server("-P", str(log), "-e", "inject=fdatasync:signal=KILL:when=2") as client:
    synced_content = log.read_bytes()  # The first sync was that of the session.
    with suppress(ConnectionLoss):
        client.create("/a")
        sys.exit("The server was not killed.")
print("1. The server was killed between the write and the sync of create /a.")

with server() as client:
    client.create("/a/b")
    synced = sorted({Path(file).name for file in re.findall(r"sync\w*\(([^>)]*)", trace.read_text())})
print("2. After its restart, it has acknowledged create /a/b, and has synced only", synced)
if synced != ["log.3"] or not snapshot.exists():
    sys.exit("The recovered transaction may be durable.")

print(f"3. The power fails, so {log.name} and {snapshot.name} lose what was not synced.")
log.write_bytes(synced_content)
snapshot.write_bytes(b"")
restart = subprocess.run(SERVER, stderr=subprocess.PIPE, text=True, timeout=120)
errors = re.findall(".*cached out of order.*", restart.stderr)
print(f"4. The server exits with {restart.returncode}:", *errors)
sys.exit(0 if errors else 1)
