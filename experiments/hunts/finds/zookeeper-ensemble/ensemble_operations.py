"""The operations of experiment.yaml. Numbers are the children of /numbers, and all other changes are below /tree."""

import os
import time
from contextlib import closing, suppress
from typing import Any

import glomers
import zookeeper_session as zk
from zookeeper_session import Rejected, Request, Session

SERVERS = range(1, len(os.environ["GLOMERS_NODES_ZK"].split(",")) + 1)
DATA_BYTES = 5000  # Large znodes make a snapshot take several writes.
SETTLE_SECONDS = 20
sessions_of_clients: dict[int, Session] = {}


def send(client: int, request: Request) -> None:
    """Client 0 talks to zk-1, and so on. Like ZooKeeper's own client, it keeps its session when it loses its connection."""
    if client not in sessions_of_clients:
        sessions_of_clients[client] = Session(f"zk-{SERVERS[client % len(SERVERS)]}", timeout_seconds=1)
    session = sessions_of_clients[client]
    try:
        if not session.is_connected():
            session.connect()
        session.send(request)
    except OSError:
        session.close()
        raise


def add(client: int, number: int) -> None:
    send(client, zk.create(f"/numbers/{number}"))


def step(action: str, name: str, number: int) -> Request:
    """The name ab stands for /tree/a/b. The number decides the data and the ACL."""
    path, data, permissions = "/".join(["/tree", *name]), str(number).ljust(DATA_BYTES), zk.ALL_PERMISSIONS - 2 * (number % 4)
    match action:
        case "delete":
            return zk.delete(path)
        case "set":
            return zk.set_data(path, data)
        case "acl":
            return zk.set_acl(path, permissions)
        case _:
            return zk.create(path, data, action, permissions)


def change(client: int, value: tuple[str, str, int]) -> str:
    try:
        send(client, step(*value))
        return "done"
    except Rejected as error:  # Many random changes are impossible. The checks only compare the servers.
        return f"error {error}"


def replace(client: int, value: tuple[str, str, int]) -> None:
    """Deletes a znode and creates it again, in one transaction."""
    _, name, number = value
    send(client, zk.multi(step("delete", name, number), step(*value)))


def end_session(client: int) -> None:
    send(client, (zk.CLOSE, b""))
    sessions_of_clients.pop(client).close()


def configuration(session: Session) -> tuple[dict[int, str], int]:
    """Returns the line of each member, and the version."""
    session.sync()
    *lines, version = session.get("/zookeeper/config")["data"].splitlines()
    return {int(line.split("=")[0].removeprefix("server.")): line for line in lines}, int(version.removeprefix("version="), 16)


def assign(server: int, role: str) -> None:
    """Asks the server itself, because a server must be connected to the leader before it joins."""
    with closing(Session(f"zk-{server}")) as session:
        members, version = configuration(session)
        members[server] = f"server.{server}=zk-{server}:2888:3888:{role};2181"
        if role == "removed":
            del members[server]
        if sum("participant" in line for line in members.values()) < 2:
            raise glomers.Failed("Too few participants would be left.")
        session.send(zk.reconfig(list(members.values()), version))


def member_sessions() -> dict[int, Session]:
    """Fails unless each member serves clients."""
    for server in SERVERS:
        with suppress(OSError), closing(Session(f"zk-{server}")) as session:
            members, _ = configuration(session)
            break
    else:
        raise glomers.Failed("No server serves clients.")
    sessions = {}
    for member in members:
        try:
            sessions[member] = Session(f"zk-{member}", timeout_seconds=5)
            sessions[member].sync()
        except OSError as error:
            raise glomers.Failed(f"The member zk-{member} does not serve clients: {error}") from None
    return sessions


def read() -> list[int]:
    """Returns the numbers that all members have."""
    return sorted(set.intersection(*({*map(int, session.children("/numbers"))} for session in member_sessions().values())))


def describe(session: Session, path: str) -> dict[tuple[str, str], Any]:
    """Returns each field of each znode in this subtree."""
    try:
        fields: dict[str, Any] = session.get(path) | {"acl": session.permissions(path), "children": session.children(path)}
    except Rejected as error:
        return {(path, "error"): str(error)}
    facts = {(path, field): value for field, value in fields.items()}
    for child in fields["children"]:
        facts |= describe(session, f"{path}/{child}")
    return facts


def compare_members() -> list[str]:
    replicas: dict[int, dict[tuple[str, str], Any]] = {}
    for member, session in member_sessions().items():
        numbers = {(f"/numbers/{name}", "existence"): True for name in session.children("/numbers")}
        replicas[member] = describe(session, "/tree") | numbers | {("/zookeeper/config", "version"): configuration(session)[1]}
    problems = []
    keys = {key for facts in replicas.values() for key in facts}
    for path, field in sorted(keys):
        values = {member: facts.get((path, field)) for member, facts in replicas.items()}
        is_leftover = field in ("ephemeralOwner", "error") and any(values.values())
        if is_leftover or len({*map(str, values.values())}) > 1:
            problems.append(f"{field} of {path}: {values}")
    return problems


def audit() -> list[str]:
    """Returns the lasting differences between the members, and the ephemeral znodes that have outlived their sessions."""
    first = compare_members()
    if not first:
        return []
    time.sleep(SETTLE_SECONDS)
    return [problem for problem in compare_members() if problem in first]


time.sleep(3)  # The servers elect a leader, and start.sh syncs their files.
while True:
    with suppress(OSError), closing(Session("zk-1")) as first_session:
        first_session.send(zk.multi(zk.create("/numbers"), zk.create("/tree")))
        first_session.send((zk.CLOSE, b""))
        break
    time.sleep(1)
glomers.serve(add, change, replace, end_session, assign, read, audit)
