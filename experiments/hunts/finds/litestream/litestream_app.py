"""An application with an SQLite database, the Litestream that replicates it, and the commands of their administrator."""

import glob
import json
import os
import shutil
import socket
import sqlite3
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress

import glomers

STORAGE = os.environ["GLOMERS_STORAGE"]
DATABASE, REPLICA, CONFIG = f"{STORAGE}/app.db", f"file://{STORAGE}/replica", f"{STORAGE}/litestream.yml"
SOCKET, RESTORED = "/run/litestream.sock", "/run/restored.db"
FOLLOWER, RECOVERED = f"{STORAGE}/follower.db", f"{STORAGE}/recovered.db"
ROWS = 8
application, administration = threading.RLock(), threading.Lock()
restored_files: list[tuple[str, float]] = []


@contextmanager
def administrator() -> Iterator[None]:
    """Runs one command at a time. Other clients do not wait for long, so that they can write meanwhile."""
    if not administration.acquire(timeout=0.05):
        raise glomers.Failed("another command is running")
    try:
        yield
    finally:
        administration.release()


def open_database() -> sqlite3.Connection:
    """The pragmas are those of litestream.io/tips. Each row fills a page, so that a write replicates no other row."""
    db = sqlite3.connect(DATABASE, timeout=5, isolation_level=None, check_same_thread=False)
    db.executescript(f"""
        PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA wal_autocheckpoint = 0;
        BEGIN IMMEDIATE;
        CREATE TABLE IF NOT EXISTS rows (id INTEGER PRIMARY KEY, value, padding DEFAULT (zeroblob(3000)));
        INSERT OR IGNORE INTO rows (id) VALUES {", ".join(f"({row})" for row in range(ROWS))};
        COMMIT;""")
    return db


def control(command: str, **fields: object) -> int:
    """Sends what the command of this name sends, without the cost of a process. Returns the id of the last transaction."""
    body = json.dumps({"path": DATABASE, **fields})
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(SOCKET)
        connection.sendall(f"POST /{command} HTTP/1.0\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        response = connection.makefile().read()
    if response.split()[1] != "200":
        raise RuntimeError(f"{command}: {response.splitlines()[-1]}")
    return json.loads(response.splitlines()[-1]).get("txid", 0)


def litestream(*arguments: str) -> None:
    process = subprocess.run(["litestream", *arguments], capture_output=True, text=True)
    if process.returncode != 0:
        raise RuntimeError(process.stdout + process.stderr)


def remove(pattern: str) -> None:
    for file in glob.glob(pattern):
        os.remove(file)


def start_daemon() -> subprocess.Popen[bytes]:
    remove(SOCKET)
    process = subprocess.Popen(["litestream", "replicate", "-config", CONFIG])
    while not os.path.exists(SOCKET):
        time.sleep(0.02)
    return process


def execute(statement: str, *parameters: int) -> None:
    with application:
        database.execute(statement, parameters).fetchall()


def reconnect() -> None:
    """Closing the last connection is a checkpoint, which is known to lose writes while the replication is stopped."""
    global database
    with administrator(), application:
        database.close()
        database = open_database()


def sync() -> int:
    return control("sync", wait=True)


def suspend(milliseconds: int) -> None:
    with administrator():
        try:
            control("stop")
            time.sleep(milliseconds / 1000)
        finally:
            control("start")


def restart(purpose: str) -> None:
    """Stops the daemon for a moment, while the application continues."""
    global daemon
    with administrator():
        daemon.terminate()
        daemon.wait()
        try:
            time.sleep(0.3)
            if purpose == "reset":
                litestream("reset", "-config", CONFIG, DATABASE)
            elif purpose == "snapshot":
                litestream("replicate", "-config", CONFIG, "-once", "-force-snapshot", "-enforce-retention")
        finally:
            daemon = start_daemon()


def recover() -> None:
    """Replaces the database with its backup, as after the loss of the disk."""
    global daemon, database
    with administrator(), application:
        remove(f"{RECOVERED}*")
        litestream("restore", "-o", RECOVERED, REPLICA)
        daemon.kill()
        daemon.wait()
        execute("PRAGMA wal_checkpoint(TRUNCATE)")  # After a crash below, no old WAL must meet the new database.
        database.close()
        shutil.rmtree(f"{STORAGE}/.app.db-litestream", ignore_errors=True)
        os.replace(RECOVERED, DATABASE)
        database, daemon = open_database(), start_daemon()


def differences(file: str) -> list[str]:
    query = "SELECT id, value FROM rows"
    expected = dict(database.execute(query))
    try:
        with closing(sqlite3.connect(f"file:{file}?mode=ro", uri=True)) as copy:
            damage = [text for text, in copy.execute("PRAGMA integrity_check(1)") if text != "ok"]
            found = dict(copy.execute(query))
    except sqlite3.DatabaseError as error:
        return [str(error)]
    return damage + [f"row {row} has {found.get(row)} instead of {value}" for row, value in expected.items() if found.get(row) != value]


def restore() -> list[str]:
    """Holds the writes, waits for their replication, and returns how a restored database differs from the original."""
    with administrator(), application:
        sync()
        files = [(file, os.path.getmtime(file)) for file in sorted(glob.glob(f"{STORAGE}/replica/ltx/*/*.ltx"))]
        if files != restored_files:  # To restore the same files again would only cost CPU time.
            remove(f"{RESTORED}*")
            restored_files.clear()
            try:
                litestream("restore", "-o", RESTORED, REPLICA)
            except RuntimeError as error:
                if all(os.path.exists(file) for file, _ in files):
                    return [str(error)]
                raise  # A file has expired meanwhile.
            restored_files[:] = files
        return differences(RESTORED)


def add(number: int) -> None:
    """Unlike the other writes, this one is durable and replicated before it is acknowledged."""
    with administrator(), application:
        execute("CREATE TABLE IF NOT EXISTS numbers (number)")
        execute("PRAGMA synchronous = FULL")
        try:
            execute("INSERT INTO numbers VALUES (?)", number)
        finally:
            execute("PRAGMA synchronous = NORMAL")
        sync()


def read() -> list[int]:
    """Returns the numbers in a restored database. The function restore cannot see what both databases have lost."""
    with application:
        execute("CREATE TABLE IF NOT EXISTS numbers (number)")
        restore()
        with closing(sqlite3.connect(f"file:{RESTORED}?mode=ro", uri=True)) as copy:
            return [number for number, in copy.execute("SELECT number FROM numbers")]


def follow() -> list[str]:
    """Does the same for the read replica, once that claims to have the last transaction."""
    with administrator(), application:
        transaction = sync()
        for _ in range(10):
            with suppress(FileNotFoundError), open(f"{FOLLOWER}-txid") as position:
                if int(position.read(), 16) >= transaction:
                    return differences(FOLLOWER)
            time.sleep(0.3)
    raise TimeoutError("the read replica is behind")


def run_follower() -> None:
    """If the follower cannot resume, the manual says to delete its files."""
    while True:
        subprocess.run(["litestream", "restore", "-f", "-follow-interval", "500ms", "-o", FOLLOWER, REPLICA])
        remove(f"{FOLLOWER}*")
        time.sleep(2)


database, daemon = open_database(), start_daemon()
threading.Thread(target=run_follower, daemon=True).start()
glomers.serve(execute, reconnect, sync, suspend, restart, recover, restore, add, read, follow)
