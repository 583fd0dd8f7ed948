"""Changes files through a filer, and restarts it gracefully.

Exits with 0 only if the restart undoes those changes that follow a change through the peer, and not the control.
"""

import signal
import sys
import time

from seaweedfs_servers import replicate, start_filers, wait_until

NAMES = "control", "overwritten", "recreated"


def read_all(moment: str) -> list[str]:
    print(moment)
    for name in NAMES:
        print(f"  {name:13}first filer: {first.read(name):6}second filer: {second.read(name)}")
    return [second.read(name) for name in NAMES]


first, second = start_filers()
replicate("control", "old", second, first)
replicate("overwritten", "old", first, second)
replicate("recreated", "old", first, second)
first.request("DELETE", "recreated")
wait_until(lambda: second.read("recreated") == "status 404", "the peer has deleted the file")
time.sleep(2)
for name in NAMES:
    replicate(name, "new", second, first)
before = read_all("Before the restart:")

second.stop(signal.SIGTERM)
second.start()
replicate("marker", "later", first, second)
time.sleep(70)  # Each filer flushes its log once a minute.
after = read_all("70 s after the restart of the second filer:")
sys.exit(0 if before == ["new"] * 3 and after == ["new", "old", "status 404"] else 1)
