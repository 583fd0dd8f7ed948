"""Shows, without Glomers, that Galera loses the rollback of a streaming transaction. Exits with 0 if it does.

Three servers run on loopback, and Galera's option gmcast.isolate cuts them off. With --control, the client rolls back
only after its server has noticed the partition.
"""

import os
import pwd
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any

import pymysql  # type: ignore[import]

PORTS = {1: 24610, 2: 24620, 3: 24630}  # Each server also uses the next two ports, for state transfers.
PATIENCE_SECONDS = 300
SETTLE_SECONDS = 30
LOCK_WAIT_TIMEOUT = 1205  # MariaDB's error code


def start(server: int, cleanup: ExitStack) -> None:
    data, port = Path(f"data-{server}").absolute(), PORTS[server]
    (data / "mysql").mkdir(parents=True)
    settings = Path(f"{server}.cnf").absolute()
    settings.write_text(f"""[mysqld]
        datadir = {data}
        socket = {data}.sock
        skip-networking
        skip-grant-tables
        binlog-format = row
        innodb-autoinc-lock-mode = 2
        innodb-log-file-size = 4M
        innodb-lock-wait-timeout = 5
        wsrep-on
        wsrep-provider = /usr/lib/galera/libgalera_smm.so
        wsrep-cluster-address = gcomm://{",".join(f"127.0.0.1:{each}" for each in PORTS.values())}
        wsrep-node-address = 127.0.0.1:{port}
        wsrep-sst-receive-address = 127.0.0.1:{port + 2}
        wsrep-provider-options = gmcast.listen_addr=tcp://127.0.0.1:{port};gcache.size=4M
    """)
    options = ["--wsrep-new-cluster"] if server == 1 else []
    log = cleanup.enter_context(open(f"{data}.log", "w"))
    process = cleanup.enter_context(subprocess.Popen(["/usr/sbin/mariadbd", f"--defaults-file={settings}", *options], stderr=log))
    cleanup.callback(process.kill)
    await_status(server, "local_state_comment", "Synced")


def connect(server: int) -> Any:
    return pymysql.connect(unix_socket=f"data-{server}.sock", user="root", autocommit=True, read_timeout=SETTLE_SECONDS)


def execute(server: int, statement: str) -> Any:
    with connect(server) as connection, connection.cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchall()


def is_locked(server: int) -> bool:
    try:
        execute(server, "UPDATE test.accounts SET balance = balance + 1 WHERE id = 1")
        return False
    except pymysql.OperationalError as error:
        if error.args[0] != LOCK_WAIT_TIMEOUT:
            raise
        return True


def await_status(server: int, name: str, value: str) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while time.monotonic() < deadline:
        with suppress(pymysql.Error):
            if execute(server, f"SHOW STATUS LIKE 'wsrep_{name}'")[0][1] == value:
                return
        time.sleep(0.5)
    sys.exit(f"{Path(f'data-{server}.log').read_text()}\nOn server {server}, wsrep_{name} has not become {value}.")


def set_isolated(server: int, is_isolated: bool) -> None:
    execute(server, f"SET GLOBAL wsrep_provider_options = 'gmcast.isolate={int(is_isolated)}'")


def roll_back_during_partition(is_control: bool) -> None:
    set_isolated(3, True)
    await_status(1, "cluster_size", "2")
    with connect(1) as client:
        client.query("SET wsrep_trx_fragment_unit = 'rows', wsrep_trx_fragment_size = 1")
        client.begin()
        client.query("UPDATE test.accounts SET balance = 1 WHERE id = 1")
        print("1. Server 3 is cut off. A streaming transaction on server 1 updates row 1.")
        time.sleep(1)
        set_isolated(2, True)
        if is_control:
            await_status(1, "cluster_status", "non-Primary")
        with suppress(pymysql.OperationalError):  # Closing the connection rolls back too.
            client.rollback()
    print("2. Server 2 is cut off too. The client rolls back, and disconnects.")
    for server in PORTS:
        await_status(server, "cluster_status", "non-Primary")
    set_isolated(3, False)
    await_status(1, "cluster_size", "2")
    set_isolated(2, False)
    for server in PORTS:
        await_status(server, "cluster_size", "3")
        await_status(server, "local_state_comment", "Synced")


def is_transaction_left() -> bool:
    time.sleep(SETTLE_SECONDS)
    fragments = [len(execute(server, "SELECT seqno FROM mysql.wsrep_streaming_log")) for server in PORTS]
    print(f"3. All servers have been Synced again for {SETTLE_SECONDS} s. Their numbers of fragments are {fragments}.")
    locked = [server for server in (2, 3) if is_locked(server)]
    print(f"4. An update of row 1 ends with a lock wait timeout on the servers {locked}.")
    return any(fragments) and bool(locked)


def main() -> int:
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    if os.getuid() == 0:  # MariaDB refuses to run as root.
        nobody = pwd.getpwnam("nobody")
        os.setgid(nobody.pw_gid)
        os.setuid(nobody.pw_uid)
    with tempfile.TemporaryDirectory() as directory, ExitStack() as cleanup:
        os.chdir(directory)
        for server in PORTS:
            start(server, cleanup)
        execute(1, "CREATE DATABASE test")
        execute(1, "CREATE TABLE test.accounts (id int PRIMARY KEY, balance int)")
        execute(1, "INSERT INTO test.accounts VALUES (1, 0)")
        roll_back_during_partition(is_control="--control" in sys.argv)
        has_shown = is_transaction_left()
    return 0 if has_shown else 1


sys.exit(main())
