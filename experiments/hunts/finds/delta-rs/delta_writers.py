"""Concurrent writers of one partitioned table. Most calls open the table anew, as a separate job would."""

import sys
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import glomers
from arro3.core import Array, DataType, Table
from deltalake import CommitProperties, DeltaTable, QueryBuilder, Transaction, write_deltalake
from deltalake.exceptions import CommitFailedError

PATH = sys.argv[1]
# The retention is short, so that files expire during a test, but much longer than any transaction.
CONFIGURATION = {
    "delta.checkpointInterval": "5",
    "delta.logRetentionDuration": "interval 3 seconds",
    "delta.deletedFileRetentionDuration": "interval 3 seconds",
}


def rows(kind: str, names: list[str], amount: int) -> Table:
    kinds, amounts = Array([kind] * len(names), DataType.string()), Array([amount] * len(names), DataType.int64())
    return Table.from_pydict({"kind": kinds, "name": Array(names, DataType.string()), "amount": amounts})


@contextmanager
def may_conflict() -> Iterator[None]:
    try:
        yield
    except CommitFailedError as error:
        raise glomers.Failed(str(error)) from None


def open_table() -> DeltaTable:
    table = DeltaTable(PATH)
    time.sleep(0.3)  # Computing takes no virtual time, so transactions would hardly overlap.
    return table


def query(table: DeltaTable, sql: str) -> list[dict[str, Any]]:
    batches = QueryBuilder().register("t", table).execute(sql)
    return [row for batch in batches for row in batch.to_struct_array().to_pylist()]


def add(name: str) -> None:
    write_deltalake(open_table(), rows("item", [name], 1), mode="append")


def stream(name: str) -> None:
    """Appends through a table that stays open, as a long-running service does."""
    with kept_table_lock:
        try:
            write_deltalake(kept_table, rows("item", [name], 1), mode="append")
        finally:
            kept_table.update_incremental()


def transfer(order: dict[str, Any]) -> None:
    change = "{amount} * (CAST(name = '{to}' AS INT) - CAST(name = '{from}' AS INT))".format(**order)
    open_table().update({"amount": f"amount + {change}"}, predicate="kind = 'account'")


def upsert(name: str) -> None:
    merge = open_table().merge(rows("tag", [name], 1), "t.kind = s.kind AND t.name = s.name", source_alias="s", target_alias="t")
    merge.when_matched_update_all().when_not_matched_insert_all().execute()


def replace(name: str) -> None:
    predicate = f"kind = 'tag' AND name = '{name}'"
    write_deltalake(open_table(), rows("tag", [name], 2), mode="overwrite", predicate=predicate)


def delete(name: str) -> None:
    open_table().delete(f"kind = 'tag' AND name = '{name}'")


def optimize(method: str) -> None:
    if method == "z-order":
        open_table().optimize.z_order(["name"])
    else:
        open_table().optimize.compact(min_commit_interval=0 if method == "stepwise" else None)


def maintain(task: str) -> None:
    table = open_table()
    match task:
        case "checkpoint":
            table.create_checkpoint()
        case "cleanup":
            table.cleanup_metadata()
        case "compact-logs":
            table.compact_logs(max(0, table.version() - 2), table.version())
        case "vacuum" | "full-vacuum":
            table.vacuum(dry_run=False, full=task == "full-vacuum")
        case "repair":
            table.repair()


def ingest() -> None:
    """Appends the next batch of an application, whose transaction identifier must prevent a second copy."""
    table = open_table()
    batch = (table.transaction_version("feed") or 0) + 1
    properties = CommitProperties(app_transactions=[Transaction("feed", batch)])
    write_deltalake(table, rows("batch", [f"batch{batch}"], 1), mode="append", commit_properties=properties)


def toggle_limit() -> None:
    table = open_table()
    if has_limit(table):
        table.alter.drop_constraint("cap")
    else:
        table.alter.add_constraint({"cap": "amount < 1000"})


def toggle_excess() -> None:
    """Deletes the rows that exceed the limit, or else tries to append one."""
    table = open_table()
    if table.partitions([("kind", "=", "excess")]):
        table.delete("kind = 'excess'")
    else:
        write_deltalake(table, rows("excess", ["big"], 1000), mode="append")


def has_limit(table: DeltaTable) -> bool:
    return "delta.constraints.cap" in table.metadata().configuration


def items() -> list[str]:
    return sorted(row["name"] for row in query(DeltaTable(PATH), "SELECT name FROM t WHERE kind = 'item'"))


def balances() -> dict[str, int]:
    return {row["name"]: row["amount"] for row in query(DeltaTable(PATH), "SELECT name, amount FROM t WHERE kind = 'account'")}


def audit() -> list[str]:
    """Describes the duplicates and the violations of the constraint in one version of the table."""
    table = DeltaTable(PATH)
    found = query(table, "SELECT kind, name, amount FROM t")
    names = Counter(row["name"] for row in found if row["kind"] != "excess")
    duplicates = [f"{name} has {copies} rows" for name, copies in sorted(names.items()) if copies > 1]
    return duplicates + [f"{row['amount']} violates amount < 1000" for row in found if row["amount"] >= 1000 and has_limit(table)]


if not DeltaTable.is_deltatable(PATH):
    write_deltalake(PATH, rows("account", ["a", "b", "c"], 100), partition_by="kind", configuration=CONFIGURATION)
kept_table, kept_table_lock = DeltaTable(PATH), threading.Lock()
writes: list[Callable[..., Any]] = [add, stream, transfer, upsert, replace, delete, optimize, maintain, ingest, toggle_limit, toggle_excess]
glomers.serve(*(may_conflict()(write) for write in writes), items, balances, audit)
