"""Shows two bugs of a ZooKeeper server that has caught up by a snapshot, with three servers on loopback.

    after_snap.py overwritten-snapshot|incomplete-truncation [--control]

It needs ZooKeeper's jars in the CLASSPATH, and exits with 0 only if it has seen the bug. The control has the same faults,
but server 3 misses so few writes that it catches up from the leader's log.
"""

import argparse
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack, suppress
from pathlib import Path

from zookeeper_session import Session, create, delete

SERVERS = 1, 2, 3
HOST = "127.0.0.1"
TIMEOUT_SECONDS = 120
CACHED_TRANSACTIONS = 500  # the default of commitLogCount


class Ensemble:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        with ExitStack() as probes:
            self.client_ports, quorum_ports, election_ports = (
                {server: probes.enter_context(socket.create_server((HOST, 0))).getsockname()[1] for server in SERVERS} for _ in range(3)
            )
        members = "".join(f"server.{server}={HOST}:{quorum_ports[server]}:{election_ports[server]}\n" for server in SERVERS)
        for server in SERVERS:
            data = directory / str(server)
            data.mkdir()
            (data / "myid").write_text(str(server))
            (data / "zoo.cfg").write_text(
                f"dataDir={data}\nclientPort={self.client_ports[server]}\nclientPortAddress={HOST}\n{members}"
                "tickTime=2000\ninitLimit=10\nsyncLimit=5\nmaxSessionTimeout=600000\nadmin.enableServer=false\n"
            )

    def start(self, *servers: int, wrapper: tuple[str, ...] = ()) -> None:
        for server in servers:
            java = "java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "org.apache.zookeeper.server.quorum.QuorumPeerMain"
            with open(self.directory / f"{server}.log", "w") as log:
                self.processes[server] = subprocess.Popen([*wrapper, *java, f"{self.directory}/{server}/zoo.cfg"], stderr=log)

    def kill(self, *servers: int) -> None:
        for server in servers:
            process = self.processes.pop(server)
            process.kill()
            process.wait()

    def await_role(self, server: int, role: str) -> None:
        """Uses the command srvr, since a new session would be a transaction."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while time.monotonic() < deadline:
            with suppress(OSError), socket.create_connection((HOST, self.client_ports[server]), TIMEOUT_SECONDS) as connection:
                connection.sendall(b"srvr")
                if f"Mode: {role}" in connection.makefile().read():
                    return
            time.sleep(0.5)
        sys.exit(f"Server {server} has not become a {role}.")

    def session(self, server: int) -> Session:
        return Session(HOST, self.client_ports[server], TIMEOUT_SECONDS)

    def znodes(self, server: int) -> set[str]:
        session = self.session(server)
        session.sync()
        return set(session.children("/")) - {"zookeeper"}

    def last_catch_up(self, server: int) -> str:
        lines = (self.directory / f"{server}.log").read_text().splitlines()
        return [line.split(" - ")[-1] for line in lines if "Getting a " in line or "Truncating log" in line][-1]


def write_without_server_3(ensemble: Ensemble, count: int) -> Session:
    ensemble.start(2, 3)
    ensemble.await_role(2, "follower")
    session = ensemble.session(2)
    ensemble.kill(2, 3)  # Server 2 begins a new log file, which makes its logs too large to be sent in place of a snapshot.
    ensemble.start(1, 2)
    ensemble.await_role(2, "leader")
    session.connect()
    for number in range(count):
        session.send(create(f"/{number}"))
    print(f"1. While server 3 is down, servers 1 and 2 acknowledge {count} znodes.")
    return session


def overwritten_snapshot(ensemble: Ensemble, count: int) -> bool:
    zxid = write_without_server_3(ensemble, count).get(f"/{count - 1}")["czxid"]
    ensemble.kill(1)
    time.sleep(3)  # Server 2 notices that it has no quorum.

    # The received snapshot is written under a temporary name, so only the new leader writes to this path.
    snapshot = ensemble.directory / f"3/version-2/snapshot.{zxid:x}"
    killer = "strace", "-D", "-f", "-o", os.devnull, "-P", str(snapshot), "-e", "trace=write", "-e", "inject=write:signal=KILL"
    ensemble.start(3, wrapper=killer)
    ensemble.await_role(3, "follower")
    print("2. Server 1 is killed, and server 3 returns:", ensemble.last_catch_up(3))

    size = snapshot.stat().st_size if snapshot.exists() else "no"
    ensemble.kill(2)
    ensemble.start(1)
    ensemble.processes[3].wait(TIMEOUT_SECONDS)
    print("3. Server 2 is killed, and server 1 returns. Server 3 is elected, and is killed as it writes a snapshot.")
    print(f"   {snapshot.name} had {size} bytes, and now has {snapshot.stat().st_size}.")

    ensemble.start(3)
    ensemble.await_role(1, "follower")
    ensemble.session(1)  # This is the first transaction of the new epoch.
    ensemble.start(2)
    ensemble.await_role(2, "follower")
    counts = [len(ensemble.znodes(server)) for server in SERVERS]
    print(f"4. Servers 3 and 2 return. After a sync, the three servers have {counts} of the {count} znodes.")
    return min(counts) < count


def incomplete_truncation(ensemble: Ensemble, count: int) -> bool:
    session = write_without_server_3(ensemble, count)
    ensemble.start(3)
    ensemble.await_role(3, "follower")
    print("2. Server 3 returns:", ensemble.last_catch_up(3))

    ensemble.kill(2)
    ensemble.await_role(3, "leader")
    session.address = HOST, ensemble.client_ports[3]
    session.connect()
    ensemble.processes[1].send_signal(signal.SIGSTOP)
    os.waitpid(ensemble.processes[1].pid, os.WUNTRACED)
    with suppress(OSError):
        session.send(delete("/0"))
        sys.exit("Server 3 has acknowledged a write without a quorum.")
    print("3. Server 2 is killed, and server 3 is elected. Server 1 stalls, so only server 3 logs the deletion of /0.")

    ensemble.kill(1, 3)
    ensemble.start(1, 2)
    ensemble.await_role(2, "follower")
    ensemble.start(3)
    ensemble.await_role(3, "follower")
    print("4. Servers 1 and 2 restart and elect a leader. Server 3 restarts:", ensemble.last_catch_up(3))
    holders = [server for server in SERVERS if "0" in ensemble.znodes(server)]
    print(f"5. After a sync, /0 exists on the servers {holders}.")
    return 0 < len(holders) < len(SERVERS)


def main() -> int:
    bugs = {"overwritten-snapshot": overwritten_snapshot, "incomplete-truncation": incomplete_truncation}
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("bug", choices=bugs)
    parser.add_argument("--control", action="store_true")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory:
        ensemble = Ensemble(Path(directory))
        try:
            return 0 if bugs[arguments.bug](ensemble, 10 if arguments.control else CACHED_TRANSACTIONS + 10) else 1
        finally:
            ensemble.kill(*ensemble.processes)


if __name__ == "__main__":
    sys.exit(main())
