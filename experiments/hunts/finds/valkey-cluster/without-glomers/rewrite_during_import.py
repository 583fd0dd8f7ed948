"""Shows that Valkey's rewrite of the append-only file omits the keys that a running slot migration has imported.

The exit code is 0 only if a clean restart has lost keys, and the control has lost none.
"""

import sys

from loopback_cluster import SLOT, cluster, wait_until

KEYS = 100
VALUE_BYTES = 1_000_000  # Together, the values exceed the 64 MB at which Valkey rewrites the file by default.


def loses_keys(preamble: str) -> bool:
    with cluster("valkey", 3, f"--appendonly yes --appendfsync always --aof-use-rdb-preamble {preamble}") as (source, target, _):
        source(*(f"SETRANGE {{b}}{key} {VALUE_BYTES} x" for key in range(KEYS)))
        source("CONFIG SET rdb-key-save-delay 30000")  # The migration takes three seconds.
        source(f"CLUSTER MIGRATESLOTS SLOTSRANGE {SLOT} {SLOT} NODE {target('CLUSTER MYID')}")
        wait_until("the slot has moved", lambda: source.owner_port(SLOT) == target.port)
        wait_until("the rewrite has ended", lambda: "aof_rewrite_in_progress:0" in target("INFO persistence"))
        before = int(target("DBSIZE"))
        target.process.terminate()
        target.process.wait()
        target.start()
        after = int(target("DBSIZE"))
        print(f"aof-use-rdb-preamble {preamble}: the target has {before} keys before its restart, and {after} after it.")
        return after < before


sys.exit(0 if not loses_keys("yes") and loses_keys("no") else 1)
