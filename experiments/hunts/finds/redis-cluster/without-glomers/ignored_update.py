"""Shows that the source of a slot migration keeps the slot after a crash, if the destination already had the greatest epoch.

The argument is redis or valkey. The exit code is 0 only if writes were lost, and the control lost none.
"""

import resource
import signal
import sys

from loopback_cluster import SLOT, Node, cluster, wait_until

PRODUCT = sys.argv[1]


def migrate(slot: int, source: Node, destination: Node, observer: Node) -> None:
    if PRODUCT == "valkey":
        source(f"CLUSTER MIGRATESLOTS SLOTSRANGE {slot} {slot} NODE {destination('CLUSTER MYID')}")
    else:
        destination(f"CLUSTER MIGRATION IMPORT {slot} {slot}")
    wait_until("a slot has moved", lambda: observer.owner_port(slot) == destination.port)


def lost_writes(has_greatest_epoch: bool) -> list[str]:
    acknowledged = []

    def push(node: Node, element: str) -> None:
        reply = node(f"RPUSH {{b}}list {element}")
        print(f"  RPUSH {element}: {reply}")
        if isinstance(reply, int):
            acknowledged.append(element)

    with cluster(PRODUCT, 3, "--appendonly yes --appendfsync always") as (source, second, third):
        destination, observer = (third, second) if has_greatest_epoch else (second, third)
        push(source, "before-migration")
        # With this limit, the kernel kills the source at its next write to a file. That is the nodes.conf with the new owner.
        for limit in resource.RLIMIT_CORE, resource.RLIMIT_FSIZE:
            resource.prlimit(source.process.pid, limit, (0, 0))
        migrate(SLOT, source, destination, observer)
        source.process.wait(30)
        push(destination, "at-destination")

        destination.process.send_signal(signal.SIGSTOP)  # for much less than the node timeout of 15 s
        source.start()
        wait_until("the source serves clients", source.is_up)
        push(source, "at-restarted-source")
        destination.process.send_signal(signal.SIGCONT)

        wait_until("the source knows the owner", lambda: source.owner_port(SLOT) == destination.port)
        elements = destination("LRANGE {b}list 0 -1")
        print(f"  The list is {elements}.")
        if not isinstance(elements, list):
            sys.exit("The final read has failed.")
        return [element for element in acknowledged if element not in elements]


print("Control: another node has the greatest epoch.")
lost_in_control = lost_writes(has_greatest_epoch=False)
print("The destination has the greatest epoch.")
sys.exit(0 if lost_writes(has_greatest_epoch=True) and not lost_in_control else 1)
