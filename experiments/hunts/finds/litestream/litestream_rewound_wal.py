"""Shows without Glomers that Litestream's backup silently misses rows after a power failure.

strace records the life of the application and of Litestream before the failure. The WAL then loses what nobody has synced.
"""

import os
import re
import sqlite3
import subprocess
import sys
import tempfile
from pathlib import Path

QUERY = "SELECT name FROM orders"


def connect(file: str) -> sqlite3.Connection:
    db = sqlite3.connect(file, timeout=30, isolation_level=None)
    db.executescript("PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA wal_autocheckpoint = 0")
    return db


def replicate() -> str:
    """Returns the log."""
    return subprocess.check_output(["litestream", "replicate", "-config", "config.yml", "-once"], text=True)


def restore(file: str) -> list[str]:
    subprocess.run(["litestream", "restore", "-o", file, Path("replica").absolute().as_uri()], check=True)
    return [name for name, in connect(file).execute(QUERY)]


def run_until_failure() -> None:
    db = connect("app.db")
    db.executescript("PRAGMA synchronous = FULL; INSERT INTO orders VALUES ('durable'); PRAGMA synchronous = NORMAL")
    db.execute("INSERT INTO orders VALUES ('not synced')")
    db.execute("INSERT INTO visits VALUES ('alice')")
    replicate()
    os._exit(0)  # A power failure does not close the connection.


def synced_size_of_wal() -> int:
    written = synced = 0
    for call in Path("trace").read_text().splitlines():
        if write := re.search(r"pwrite64\(\d+<.*app.db-wal>, .*, (\d+), (\d+)", call):
            written = max(written, int(write[1]) + int(write[2]))
        elif re.search(r"sync\(\d+<.*app.db-wal>", call):
            synced = written
    print(f"The WAL has {written} bytes, of which {synced} were synced.")
    return synced


def are_rows_lost(visitor: str) -> bool:
    """If the visitor is alice again, the frame before Litestream's offset has the same page as before the failure."""
    Path("config.yml").write_text("logging: {level: debug}\ndbs: [{path: app.db, replica: {path: replica}}]\n")
    db = connect("app.db")
    db.executescript("CREATE TABLE orders (name); CREATE TABLE visits (name)")
    replicate()
    db.close()
    strace = ["strace", "-f", "-y", "-s0", "-o", "trace", "-e", "trace=pwrite64,fsync,fdatasync"]
    subprocess.run([*strace, sys.executable, __file__, "until-failure"], check=True)
    os.truncate("app.db-wal", synced_size_of_wal())

    db = connect("app.db")
    db.execute("INSERT INTO orders VALUES ('after the reboot')")
    db.execute("INSERT INTO visits VALUES (?)", [visitor])
    db.execute("INSERT INTO visits VALUES ('carol')")
    print("Litestream resumes at", re.findall(r" (offset=\d+(?: snap=true)?)", replicate())[0])
    original, backup = [name for name, in db.execute(QUERY)], restore("backup.db")
    print(f"Database: {original}\nBackup:   {backup}")
    return not set(original) <= set(backup)


if sys.argv[1:] == ["until-failure"]:
    run_until_failure()
losses = []
for visitor in "alice", "bob":
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        losses.append(are_rows_lost(visitor))
sys.exit(0 if all(losses) else 1)
