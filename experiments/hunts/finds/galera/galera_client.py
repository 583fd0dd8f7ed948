"""The clients and the operator of a Galera cluster."""

import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

import glomers
import pymysql  # type: ignore[import]

NODES = ["db-1", "db-2", "db-3"]
SCHEMA = [
    "CREATE DATABASE test",
    "CREATE TABLE test.numbers (number int, part int, PRIMARY KEY (number, part))",
    "CREATE TABLE test.accounts (id int PRIMARY KEY, balance int, padding mediumblob)",
    "INSERT INTO test.accounts (id, balance) VALUES (1, 0), (2, 0), (3, 0), (4, 0), (5, 0), (6, 0), (7, 0)",
]
ALTERATIONS = [
    "ALTER TABLE test.accounts ADD COLUMN IF NOT EXISTS extra int",
    "ALTER TABLE test.accounts DROP COLUMN IF EXISTS extra",
    "CREATE INDEX IF NOT EXISTS parts ON test.numbers (part)",
    "DROP INDEX IF EXISTS parts ON test.numbers",
    "ALTER TABLE test.numbers FORCE",
]
POLL_SECONDS = 2
PATIENCE_SECONDS = 10
operator = threading.Lock()
synced_nodes = list(NODES)


def execute(node: str, *statements: str, pause_seconds: float = 0) -> Any:
    """Runs the statements in a new session, and returns the rows of the last one."""
    try:
        connection = pymysql.connect(host=node, user="root", autocommit=True, connect_timeout=1, read_timeout=4)
    except pymysql.Error as error:
        raise glomers.Failed(f"{node}: {error}") from error
    with connection, connection.cursor() as cursor:
        for statement in statements[:-1]:
            cursor.execute(statement)
            time.sleep(pause_seconds)
        cursor.execute(statements[-1])
        return cursor.fetchall()


def state_of(node: str) -> str:
    """Returns a state such as Synced, or an empty text unless the node answers from a primary component."""
    try:
        status = dict(execute(node, "SHOW STATUS WHERE variable_name IN ('wsrep_cluster_status', 'wsrep_local_state_comment')"))
    except (glomers.Failed, pymysql.Error):
        return ""
    return str(status["wsrep_local_state_comment"]) if status["wsrep_cluster_status"] == "Primary" else ""


def is_healthy() -> bool:
    return all(state_of(node) == "Synced" for node in NODES)


def route(preferred: str) -> str:
    """Like a load balancer, this avoids the nodes that have failed their last health check."""
    return preferred if preferred in synced_nodes else next(iter(synced_nodes), preferred)


def tell_supervisor(node: str, command: str) -> str:
    with socket.create_connection((node, 7000), timeout=1) as connection:
        connection.recv(1)
        connection.settimeout(30)
        connection.sendall(f"{command}\n".encode())
        reply = connection.makefile().readline()
    if not reply.endswith("\n"):
        raise ConnectionError(f"{node} has crashed during the command {command}.")
    return reply.strip()


def transact(node: str, fragment_rows: int, *statements: str) -> None:
    """With a fragment size above 0, the transaction uses streaming replication."""
    settings = f"SET wsrep_trx_fragment_unit = 'rows', wsrep_trx_fragment_size = {fragment_rows}"
    execute(route(node), settings, "BEGIN", *statements, pause_seconds=0.05)


def add(number: int) -> None:
    transact(NODES[number % 3], number % 2, *(f"INSERT INTO test.numbers VALUES ({number}, {part})" for part in (1, 2)), "COMMIT")


def transfer(value: tuple[str, int, int, int, str]) -> None:
    node, payer, payee, fragment_rows, ending = value
    update = "UPDATE test.accounts SET balance = balance + {} WHERE id = {}"
    transact(node, fragment_rows, update.format(-1, payer), update.format(1, payee), ending)


def fill_gcache(node: str) -> None:
    execute(route(node), "UPDATE test.accounts SET padding = repeat(uuid(), 1500) WHERE id = 7")


def alter(value: tuple[str, int]) -> None:
    execute(route(value[0]), ALTERATIONS[value[1]])


def maintain(value: tuple[str, str]) -> None:
    node, action = value
    if operator.locked():
        raise glomers.Failed("The operator is busy.")
    with operator:
        if not is_healthy():
            raise glomers.Failed("The operator postpones the maintenance of a damaged cluster.")
        if action == "desync":
            execute(node, "SET GLOBAL wsrep_desync = ON", "SET GLOBAL wsrep_desync = OFF", pause_seconds=1)
        elif action == "lock":
            execute(node, "FLUSH TABLES WITH READ LOCK", "UNLOCK TABLES", pause_seconds=1)
        else:
            tell_supervisor(node, action)


def bootstrap() -> None:
    """Restarts the cluster from its most advanced node, as the manual prescribes after the loss of the primary component."""
    for node in NODES:
        tell_supervisor(node, "alarms")  # This fails while a machine is down, whose position could be the highest.
    with ThreadPoolExecutor() as pool:
        positions = list(pool.map(lambda node: tell_supervisor(node, "hold"), NODES))
    print("The operator bootstraps the cluster. The positions are", positions)
    sequence_numbers = [int(position.split(":")[1].split(",")[0]) for position in positions]
    founder = NODES[sequence_numbers.index(max(sequence_numbers))]
    tell_supervisor(founder, "bootstrap")


def monitor() -> None:
    """Checks the health of the nodes throughout the test, and repeats a bootstrap that a fault has interrupted."""
    last_progress = time.monotonic()
    while True:
        time.sleep(POLL_SECONDS)
        states = {node: state_of(node) for node in NODES}
        synced_nodes[:] = [node for node in NODES if states[node] == "Synced"]
        if any(states.values()):
            last_progress = time.monotonic()
            for node in NODES:
                if not states[node]:
                    with suppress(OSError):
                        tell_supervisor(node, "release")
        elif time.monotonic() - last_progress > PATIENCE_SECONDS:
            with operator, suppress(OSError):
                bootstrap()
                last_progress = time.monotonic()


def read() -> list[int]:
    """Returns the numbers that all nodes have."""
    copies = [{row[0] for row in execute(node, "SELECT number FROM test.numbers")} for node in NODES]
    return sorted(set.intersection(*copies))


def damage() -> list[str]:
    found = [f"{node} has logged: {alarms}" for node in NODES if (alarms := tell_supervisor(node, "alarms"))]
    if found:
        return found
    for query in "SELECT * FROM test.numbers", "SELECT id, balance FROM test.accounts", "SHOW COLUMNS FROM test.accounts":
        copies = [set(execute(node, query)) for node in NODES]
        common = set.intersection(*copies)
        found += [f"{query}: not all nodes have {sorted(copy - common)} of {node}" for node, copy in zip(NODES, copies) if copy != common]
    for name, query in {
        "partial adds": "SELECT number FROM test.numbers GROUP BY number HAVING count(*) <> 2",
        "a wrong total": "SELECT sum(balance) AS total FROM test.accounts HAVING total <> 0",
        "orphaned fragments": "SELECT node_uuid, trx_id, seqno FROM mysql.wsrep_streaming_log",
    }.items():
        found += [f"{node} has {name}: {rows}" for node in NODES if (rows := execute(node, query))]
    return found


while not is_healthy():
    time.sleep(1)
execute(NODES[0], *SCHEMA)
threading.Thread(target=monitor, daemon=True).start()
glomers.serve(add, transfer, fill_gcache, alter, maintain, read, damage)
