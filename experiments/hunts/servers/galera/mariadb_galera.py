"""A node that keeps numbers in MariaDB, which replicates them with Galera."""

import os
import shutil
import subprocess
import sys
from typing import Any

import pymysql  # type: ignore[import]
from adapter import Cluster, keep_running, serve

GROUP_PORT = 4567
# By default, Galera takes 5 to 15 s to exclude a member that it cannot reach.
TIMEOUTS = "evs.keepalive_period=PT0.3S;evs.join_retrans_period=PT0.3S;evs.suspect_timeout=PT1S;evs.inactive_timeout=PT2S"
os.environ["PATH"] += ":/usr/sbin"  # Debian's package has its server there


def start(cluster: Cluster) -> None:
    data = cluster.storage + "/data"
    common = ["--no-defaults", f"--datadir={data}", "--innodb-buffer-pool-size=16M", "--innodb-log-file-size=4M", "--skip-name-resolve"]
    is_founder = cluster.me == cluster.first and not os.path.exists(data)
    os.makedirs(data, exist_ok=True)
    if os.geteuid() == 0:  # rsync's daemon writes as nobody if root starts it
        common.append("--user=nobody")
        shutil.chown(data, "nobody")
    if is_founder:
        subprocess.run(["mariadb-install-db", *common, "--skip-test-db"], stdout=sys.stderr, check=True)
    members = ",".join(cluster.addresses.values())
    keep_running(
        *("mariadbd", *common, f"--bind-address={cluster.address}", f"--socket={data}/socket", "--skip-grant-tables"),
        *("--binlog-format=row", "--wsrep-on", "--wsrep-provider=/usr/lib/galera/libgalera_smm.so", "--wsrep-sync-wait=1"),
        f"--wsrep-provider-options=gcache.size=4M;gmcast.listen_addr=tcp://{cluster.address}:{GROUP_PORT};{TIMEOUTS}",
        *(f"--wsrep-node-address={cluster.address}", f"--wsrep-cluster-address=gcomm://{members}"),
        *(["--wsrep-new-cluster"] if is_founder else []),
    )


def execute(cluster: Cluster, *statements: str) -> list[Any]:
    """Commits each statement, and returns the first column of the last one."""
    try:
        connection = pymysql.connect(host=cluster.address, user="root", autocommit=True, connect_timeout=1, read_timeout=4)
    except pymysql.Error as e:
        raise ConnectionRefusedError(e) from e
    with connection, connection.cursor() as cursor:
        for statement in statements:
            cursor.execute(statement)
        return [row[0] for row in cursor.fetchall()]


def is_ready(cluster: Cluster) -> bool:
    if cluster.me == cluster.first:
        execute(cluster, "CREATE DATABASE IF NOT EXISTS test", "CREATE TABLE IF NOT EXISTS test.numbers (number int PRIMARY KEY)")
    return execute(cluster, "SELECT count(*) FROM test.numbers") == [0]


def add(cluster: Cluster, element: int) -> None:
    execute(cluster, f"INSERT INTO test.numbers VALUES ({element})")


def read(cluster: Cluster) -> list[int]:
    return execute(cluster, "SELECT number FROM test.numbers ORDER BY number")


serve(start, is_ready, add, read)
