"""Shows that a replica of Valkey with repl-diskless-load swapdb crashes if it needs a full synchronization during an import.

The exit code is 0 only if it has failed the assertion, and the control has synchronized.
"""

import subprocess
import sys
from pathlib import Path

from loopback_cluster import SLOT, cluster, wait_until

KEYS = 30


def crashes(mode: str) -> bool:
    with cluster("valkey", 4, f"--appendonly yes --repl-diskless-load {mode} --logfile log") as (source, target, _, replica):
        replica.replicate(target)
        source(*(f"SETRANGE {{b}}{key} 20000 x" for key in range(KEYS)))
        source("CONFIG SET rdb-key-save-delay 500000")  # The migration takes 15 seconds.
        source(f"CLUSTER MIGRATESLOTS SLOTSRANGE {SLOT} {SLOT} NODE {target('CLUSTER MYID')}")
        wait_until("the replica has imported a key", lambda: replica(f"CLUSTER COUNTKEYSINSLOT {SLOT}"))
        replica.process.terminate()
        replica.process.wait()
        replica.process = subprocess.Popen(replica.command)  # It may crash before start() would see it.
        wait_until("the replica has ended or caught up", lambda: replica.process.poll() is not None or replica("DBSIZE") == KEYS)
        assertions = [line.split("==> ")[1] for line in Path(replica.directory, "log").read_text("latin-1").splitlines() if "==> " in line]
        print(f"repl-diskless-load {mode}:", assertions[0] if assertions else f"the replica has {replica('DBSIZE')} keys.")
        return any("hashtableSize(ht) == 0" in assertion for assertion in assertions)


sys.exit(0 if not crashes("disabled") and crashes("swapdb") else 1)
