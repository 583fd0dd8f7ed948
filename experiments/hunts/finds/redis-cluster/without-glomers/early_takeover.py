"""Shows that Redis loses synced writes if the destination of a slot migration is killed just after it has saved nodes.conf.

It needs strace. The exit code is 0 only if writes were lost, and the control lost none.
"""

import socket
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from loopback_cluster import SLOT, Node, cluster, wait_until

ROUNDS = 5
CLIENTS = 4


def increment(node: Node) -> int:
    """Returns the last value that the node has acknowledged before its first error, which is MOVED."""
    value = 0
    with socket.create_connection(("127.0.0.1", node.port)) as connection, connection.makefile() as replies:
        while True:
            connection.sendall(b"INCR {b}counter\r\n")
            reply = replies.readline()
            if not reply.startswith(":"):
                return value
            value = int(reply[1:])


def loses_writes(source: Node, destination: Node, system_call: str, *only: str) -> bool:
    """Migrates the slot under load. The destination is killed at the first such call that strace's filter `only` selects."""
    injection = [*only, "-e", f"inject={system_call}:signal=KILL"]
    tracer = subprocess.Popen(["strace", "-qq", "-o", "/dev/null", "-p", str(destination.process.pid), *injection])
    clients = [pool.submit(increment, source) for _ in range(CLIENTS)]
    time.sleep(1)
    destination(f"CLUSTER MIGRATION IMPORT {SLOT} {SLOT}")
    destination.process.wait(60)
    tracer.wait()
    destination.start()
    wait_until("the destination serves clients", destination.is_up)
    if destination.owner_port(SLOT) != destination.port:  # The migration has failed, so it is repeated.
        destination(f"CLUSTER MIGRATION IMPORT {SLOT} {SLOT}")
    acknowledged = max(client.result(60) for client in clients)
    final = int(destination("GET {b}counter"))
    print(f"  The source has acknowledged {acknowledged}, and the destination has {final}.")
    time.sleep(3)  # The nodes finish saving their configurations.
    return final < acknowledged


with ThreadPoolExecutor(CLIENTS) as pool, cluster("redis", 3, "--appendonly yes --appendfsync always") as nodes:
    print("Control: the kill comes just before the new nodes.conf gets its name.")
    if loses_writes(nodes[0], nodes[1], "/^rename"):
        sys.exit("The control has lost writes.")
    print("The kill comes just after that, at the sync of the directory.")
    pairs = [(nodes[turn % 3], nodes[(turn + 1) % 3]) for turn in range(1, ROUNDS + 1)]
    losses = [loses_writes(source, destination, "fdatasync", "-P", destination.directory) for source, destination in pairs]
    sys.exit(0 if any(losses) else 1)
