"""Traces a Chroma server with the default settings, and starts it on the files that a power failure can leave.

Exits with 0 only if acknowledged embeddings are lost then, and none are after a mere kill.
"""

import json
import os
import re
import shutil
import signal
import socket
import sqlite3
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

BATCH = 1000  # the default of sync_threshold
COLLECTIONS = "/api/v2/tenants/default_tenant/databases/default_database/collections"
CALLS = "openat,fsync,fdatasync,sync,syncfs,msync,sync_file_range"


def post(port: int, path: str, body: object) -> Any:
    with closing(HTTPConnection("127.0.0.1", port, timeout=300)) as connection:
        connection.request("POST", COLLECTIONS + path, json.dumps(body), {"Content-Type": "application/json"})
        return json.load(connection.getresponse())


def accepts_connections(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@contextmanager
def server(data: Path, *wrapper: str) -> Iterator[int]:
    """Yields the port of a new server, and kills that server afterwards."""
    with socket.create_server(("127.0.0.1", 0)) as unused:
        port = unused.getsockname()[1]
    command = [*wrapper, "./chroma", "run", "--path", str(data), "--host", "127.0.0.1", "--port", str(port)]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, preexec_fn=os.setpgrp) as process:
        try:
            while not accepts_connections(port):
                if process.poll() is not None:
                    sys.exit("Chroma did not start.")
                time.sleep(0.2)
            yield port
        finally:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)


def add_batch(port: int, collection: str, first: int) -> None:
    numbers = range(first, first + BATCH)
    response = post(port, f"/{collection}/add", {"ids": [str(n) for n in numbers], "embeddings": [[n, 0] for n in numbers]})
    assert response == {}, response


def count_searchable(event: str, data: Path, collection: str) -> int:
    with server(data) as port:
        listed = post(port, f"/{collection}/get", {"include": []})["ids"]
        found = post(port, f"/{collection}/query", {"query_embeddings": [[1500, 0]], "n_results": 2 * BATCH, "include": []})["ids"][0]
        record = post(port, f"/{collection}/get", {"ids": ["1500"], "include": ["embeddings"]})
    print(f"After {event}: {len(listed)} records, of which a query finds {len(found)}. The nearest to 1500 is {found[0]}.")
    print("  The embedding of 1500:", record.get("embeddings") or record["message"])
    return len(found)


def loses_embeddings(directory: Path) -> bool:
    data, trace_file = directory / "data", directory / "trace"
    with server(data, "strace", "--seccomp-bpf", "-f", "-y", "-e", CALLS, "-o", str(trace_file)) as port:
        collection = post(port, "", {"name": "points"})["id"]
        add_batch(port, collection, 0)
        # We assume in Chroma's favour that the kernel writes the first batch to the disk by itself.
        on_disk = {file: file.read_bytes() for file in data.glob("*/*.bin")}
        add_batch(port, collection, BATCH)
        time.sleep(3)  # A late sync would show in the trace.

    trace = trace_file.read_text()
    assert not re.search(r" (sync|syncfs|msync|sync_file_range)\(|O_D?SYNC", trace), "Chroma syncs in another way."
    synced = {Path(path) for path in re.findall(r"sync\(\d+<([^>]+)>", trace)}
    unsynced = on_disk.keys() - synced
    print("Synced:", *sorted(file.name for file in synced if not file.is_dir()))
    print("Never synced:", *sorted(file.name for file in unsynced))
    with closing(sqlite3.connect(data / "chroma.sqlite3")) as database:
        print("Records left in the log:", database.execute("SELECT count(*) FROM embeddings_queue").fetchone()[0])

    after_kill = count_searchable("a kill", shutil.copytree(data, directory / "copy"), collection)
    for file in unsynced:
        file.write_bytes(on_disk[file])
    return count_searchable("a power failure", data, collection) < after_kill == 2 * BATCH


with tempfile.TemporaryDirectory() as temporary:
    sys.exit(0 if loses_embeddings(Path(temporary).resolve()) else 1)
