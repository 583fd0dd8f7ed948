"""A node that keeps numbers in an indexed table of PostgreSQL, and runs routine maintenance on request."""

import time

from adapter import Cluster, serve
from single_postgres import session, start

OTHER_WORK_SECONDS = 0.05  # that a distributed transaction spends in its other databases
COORDINATOR_SECONDS = 0.02  # between the two phases of a commit


def is_ready(cluster: Cluster) -> bool:
    with session() as database:
        database.execute("CREATE TABLE numbers (number int PRIMARY KEY, padding text)")
    return True


def insert(number: int) -> str:
    """Each row has the size of a small document, so that the table has many pages."""
    return f"INSERT INTO numbers VALUES ({number}, repeat('.', 1900))"


def execute(sql: str) -> list[str]:
    with session() as database:
        return database.execute(sql)


def add(cluster: Cluster, element: int) -> None:
    execute(insert(element))


def add_in_two_phases(cluster: Cluster, element: int) -> None:
    with session() as database:
        database.execute(f"BEGIN; {insert(element)}")
        time.sleep(OTHER_WORK_SECONDS)
        database.execute(f"PREPARE TRANSACTION '{element}'")
        time.sleep(COORDINATOR_SECONDS)
        database.execute(f"COMMIT PREPARED '{element}'")


def read(cluster: Cluster) -> list[int]:
    """The planner would not use the index for a table this small."""
    return list(map(int, execute("SET enable_seqscan = off; SELECT number FROM numbers ORDER BY number")))


def checkpoint(cluster: Cluster) -> None:
    execute("CHECKPOINT")


def vacuum(cluster: Cluster) -> None:
    execute("VACUUM numbers")


def reindex(cluster: Cluster) -> None:
    execute("REINDEX TABLE CONCURRENTLY numbers")


serve(start, is_ready, add, add_in_two_phases, read, checkpoint, vacuum, reindex)
