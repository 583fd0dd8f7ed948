"""Appends a row that violates a constraint, before, after and while another job adds that constraint."""

import sys
from tempfile import TemporaryDirectory

from arro3.core import Array, DataType, Table
from deltalake import DeltaTable, QueryBuilder, write_deltalake
from deltalake.exceptions import DeltaError


def append(path: str, amount: int) -> None:
    write_deltalake(path, Table.from_pydict({"amount": Array([amount], DataType.int64())}), mode="append")


def is_violated(*steps: str) -> bool:
    with TemporaryDirectory() as path:
        append(path, 1)
        outcome = "all succeed"
        for step in steps:
            try:
                match step:
                    case "open":
                        opened = DeltaTable(path)
                    case "add_constraint":
                        opened.alter.add_constraint({"cap": "amount < 1000"})
                    case "append":
                        append(path, 5000)
            except DeltaError:
                outcome = f"{step} is refused"
        table = DeltaTable(path)
        constraint = table.metadata().configuration.get("delta.constraints.cap")
        amounts = sorted(QueryBuilder().register("t", table).execute("SELECT amount FROM t").read_all()["amount"].to_pylist())
        print(f"{', '.join(steps)}: {outcome}; rows {amounts}, constraint {constraint}")
        return constraint is not None and 5000 in amounts


serial = [is_violated("append", "open", "add_constraint"), is_violated("open", "add_constraint", "append")]
sys.exit(0 if is_violated("open", "append", "add_constraint") and not any(serial) else 1)
