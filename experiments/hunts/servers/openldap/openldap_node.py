"""A node that keeps numbers as entries of an OpenLDAP directory, of which it runs one provider."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import ldap
from adapter import TIMEOUT, Cluster, keep_running, serve

PORT, SUFFIX, USER, PASSWORD = 3890, "o=numbers", "cn=tester,o=numbers", "only-for-tests"
os.environ["PATH"] += ":/usr/sbin"  # Debian's package has its server there


def start(cluster: Cluster) -> None:
    lines = ["include /etc/ldap/schema/core.schema", "modulepath /usr/lib/ldap", "moduleload back_mdb", "moduleload syncprov"]
    lines += [f"serverID {list(cluster.addresses).index(cluster.me) + 1}", "sizelimit unlimited"]
    lines += ["database mdb", f"directory {cluster.storage}", f"suffix {SUFFIX}", f"rootdn {USER}", f"rootpw {PASSWORD}"]
    lines += [
        f'syncrepl rid={i} provider=ldap://{address}:{PORT} type=refreshAndPersist retry="1 +" network-timeout=1 timeout=1'
        f" searchbase={SUFFIX} bindmethod=simple binddn={USER} credentials={PASSWORD}"
        for i, address in enumerate(cluster.addresses.values(), start=1)
        if address != cluster.address
    ]
    # Without checkpoints, a killed server restarts with an old contextCSN, and the others may not fetch its last entries.
    lines += ["multiprovider on", "overlay syncprov", "syncprov-checkpoint 1 1"]
    with open(cluster.storage + "/slapd.conf", "w") as file:
        file.writelines(line + "\n" for line in lines)
    keep_running("slapd", "-d", "none", "-f", file.name, "-h", f"ldap://{cluster.address}:{PORT}")


@contextmanager
def connect(cluster: Cluster) -> Iterator[Any]:
    connection = ldap.initialize(f"ldap://{cluster.address}:{PORT}")
    connection.timeout = TIMEOUT
    try:
        connection.simple_bind_s(USER, PASSWORD)
        yield connection
    finally:
        connection.unbind()


def read(cluster: Cluster) -> list[int]:
    with connect(cluster) as connection:
        return sorted(int(entry["cn"][0]) for _, entry in connection.search_s(SUFFIX, ldap.SCOPE_ONELEVEL))


def is_ready(cluster: Cluster) -> bool:
    """The first node creates the root entry, and the others are ready when they have copied it."""
    if cluster.me == cluster.first:
        with connect(cluster) as connection:
            connection.add_s(SUFFIX, [("objectClass", [b"organization"]), ("o", [b"numbers"])])
    return read(cluster) == []


def add(cluster: Cluster, element: int) -> None:
    with connect(cluster) as connection:
        connection.add_s(f"cn={element},{SUFFIX}", [("objectClass", [b"device"]), ("cn", [str(element).encode()])])


serve(start, is_ready, add, read)
