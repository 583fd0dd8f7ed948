"""Stalls the connection of a migration, repeats the migration, and then lets the stalled bytes arrive, as TCP does after a partition.

Exits with 0 only if that loses acknowledged writes, and if none is lost when the bytes arrive before the second migration.
"""

import sys

from kvrocks_servers import Server, assign_slot, form_cluster
from stalling_link import Link


def loses_writes(arrival: str) -> bool:
    source, target = Server(1).start(), Server(2).start()
    link = Link(target.port, b"APPLYBATCH")
    form_cluster(source, target, link.port)
    assert source.call("RPUSH", "{a}", "first") == 1
    assert source.migrate(target) == "fail"
    if arrival == "before the second migration":
        link.deliver()
    assert source.call("RPUSH", "{a}", "second") == 2
    assert source.migrate(target) == "success"
    if arrival == "before SETSLOT":
        link.deliver()
    assign_slot(target, target)
    assign_slot(source, target)
    if arrival == "after SETSLOT":
        link.deliver()
    elements = target.call("LRANGE", "{a}", 0, -1)
    print(f"If the stalled bytes arrive {arrival}, the list is {elements}.")
    return elements in ([], ["first"])


results = [loses_writes(arrival) for arrival in ("before the second migration", "before SETSLOT", "after SETSLOT")]
sys.exit(0 if results == [False, True, True] else 1)
