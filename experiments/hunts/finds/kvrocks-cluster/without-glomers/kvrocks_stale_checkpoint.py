"""Restarts a replica that has acknowledged a write, kills its primary just after the full synchronization, and fails over.

Exits with 0 only if that loses the write, and if it does not once the primary has deleted its earlier checkpoint.
"""

import re
import sys

from kvrocks_servers import Server, wait_until
from resp_client import Connection
from stalling_link import Link


def log_of(server: Server) -> str:
    return "".join(file.read_text() for file in server.directory.glob("kvrocks*.log"))


def value_after_failover(has_old_checkpoint: bool) -> object:
    primary, replica = Server(1).start(), Server(2).start()
    link = Link(primary.port, b"nothing stalls yet")
    nodes = f"{primary.id} 127.0.0.1 {link.port} master - 0-16383\n{replica.id} 127.0.0.1 {replica.port} slave {primary.id}"
    for server in primary, replica:
        assert server.call("CLUSTERX", "SETNODES", nodes, 1) == "OK"
    wait_until(lambda: "connected_slaves:1" in primary.call("INFO", "replication"), "the replica has synchronized")
    client = Connection("127.0.0.1", primary.port)
    client.socket.settimeout(30)
    assert client.pipeline(["SET key acknowledged", "WAIT 1 20000"]) == ["OK", 1]
    if not has_old_checkpoint:
        wait_until(lambda: not (primary.directory / "checkpoint").exists(), "the primary has deleted its checkpoint")

    replica.kill()
    # This id is an argument of the PSYNC with which the replica asks for the writes that follow the checkpoint.
    link.word = b"$16\r\n" + re.findall(r"New replication id: (\w+)", log_of(primary))[-1].encode()
    replica.start()
    wait_until(lambda: link.has_stalled, "the replica asks for the later writes")
    primary.kill()
    assert replica.call("CLUSTERX", "SETNODES", f"{replica.id} 127.0.0.1 {replica.port} master - 0-16383", 2) == "OK"
    value = replica.call("GET", "key")
    print(f"{'With' if has_old_checkpoint else 'Without'} an earlier checkpoint, the new primary returns {value!r}.")
    return value


values = [value_after_failover(has_old_checkpoint) for has_old_checkpoint in (False, True)]
sys.exit(0 if values == ["acknowledged", None] else 1)
