"""Moves a slot, and imitates a power failure of its source. Exits with 0 only if that loses a write, and a mere kill does not."""

import re
import sys

from kvrocks_servers import Server, assign_slot, form_cluster


def loses_write(does_power_fail: bool) -> bool:
    source, target = Server(1), Server(2).start()
    trace, topology = source.directory / "trace", source.directory / "nodes.conf"
    source.start("strace", "-D", "-f", "--seccomp-bpf", "-o", str(trace), "-e", "trace=/^(f(data)?sync|sync(fs)?|rename.*)$")
    form_cluster(source, target, target.port)
    source.call("SADD", "{a}", "first")
    old_topology = topology.read_bytes()
    assert source.migrate(target) == "success"
    assign_slot(target, target)
    assign_slot(source, target)
    source.kill()

    if does_power_fail:
        # On ext4, the sync of any file can commit the rename, so every later sync counts.
        syncs = re.findall(r"sync\w*\(", trace.read_text().rpartition("nodes.conf")[2])
        print(f"  Syncs since the rename to nodes.conf: {len(syncs)}")
        if not syncs:
            topology.write_bytes(old_topology)

    source.start()
    print("  Source, CLUSTERX VERSION:", version := source.call("CLUSTERX", "VERSION"))
    print("  Source, SMEMBERS:", source.call("SMEMBERS", "{a}"))
    print("  Source, SADD second:", reply := source.call("SADD", "{a}", "second"))
    if version == "1":
        assign_slot(source, target)
    print("  Target, SMEMBERS:", members := target.call("SMEMBERS", "{a}"))
    return reply == 1 and "second" not in members


print("After a kill:")
control = loses_write(does_power_fail=False)
print("After a power failure:")
sys.exit(0 if loses_write(does_power_fail=True) and not control else 1)
