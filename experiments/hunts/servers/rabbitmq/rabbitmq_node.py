"""A node that keeps numbers in a quorum queue of RabbitMQ."""

import os
import time
from concurrent import futures
from glob import glob
from pathlib import Path

import pika
from adapter import Cluster, keep_running, serve
from pika.adapters.utils.connection_workflow import AMQPConnectorException
from pika.exceptions import AMQPError

QUEUE = "numbers"
CONFIRM_TIMEOUT = 1  # seconds
DRAIN_TIMEOUT = 4  # seconds
PLUGINS = "/usr/lib/rabbitmq/lib/*/plugins"
LARGE_LIBRARIES = [f"{PLUGINS}/{name}-*/ebin" for name in ("rabbit", "rabbit_common", "ra")] + [
    f"/usr/lib/erlang/lib/{name}-*/ebin" for name in ("stdlib", "kernel", "compiler", "mnesia")
]
SETTINGS = """
cluster_formation.peer_discovery_backend = classic_config
cluster_formation.discovery_retry_limit = 1
loopback_users = none
log.console = true
log.file = false
"""
publishers = futures.ThreadPoolExecutor(max_workers=64)


def shorten_boot(cluster: Cluster) -> None:
    """Only saves CPU time: the server inspects no optional plugins, and finds most modules without a long search."""
    plugins = Path(cluster.storage, "available-plugins")
    if not plugins.exists():
        plugins.mkdir()
        for core in glob(f"{PLUGINS}/rabbit-*"):
            (plugins / Path(core).name).symlink_to(core)
    libraries = [path for pattern in LARGE_LIBRARIES for path in glob(pattern)]
    os.environ.update(RABBITMQ_PLUGINS_DIR=str(plugins), RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-pa " + " ".join(libraries))


def start(cluster: Cluster) -> None:
    members = (f"cluster_formation.classic_config.nodes.{i} = rabbit@{node}\n" for i, node in enumerate(cluster.addresses, 1))
    settings = Path(cluster.storage, "rabbitmq.conf")
    if not settings.exists():
        # n0 founds the cluster, and the other nodes join it one by one.
        time.sleep(list(cluster.addresses).index(cluster.me))
    settings.write_text(SETTINGS + "".join(members))
    os.environ.update(
        HOME=cluster.storage,
        RABBITMQ_CONFIG_FILE=str(settings),
        RABBITMQ_MNESIA_BASE=cluster.storage + "/data",
        RABBITMQ_LOG_BASE=cluster.storage,
        RABBITMQ_ENABLED_PLUGINS_FILE=cluster.storage + "/plugins",
        RABBITMQ_ERLANG_COOKIE="test",
    )
    shorten_boot(cluster)
    # The script of the same name in the PATH would switch to the user rabbitmq.
    keep_running("/usr/lib/rabbitmq/bin/rabbitmq-server")


def connect(cluster: Cluster) -> pika.BlockingConnection:
    try:
        return pika.BlockingConnection(pika.ConnectionParameters(cluster.address, socket_timeout=1, stack_timeout=2))
    except (AMQPError, AMQPConnectorException) as e:
        raise ConnectionRefusedError(repr(e)) from e


def declare_queue(connection: pika.BlockingConnection) -> None:
    connection.channel().queue_declare(QUEUE, durable=True, arguments={"x-queue-type": "quorum"})


def is_ready(cluster: Cluster) -> bool:
    with connect(cluster) as connection:
        # The queue gets a replica on each member, so the last node to join declares it.
        if cluster.me == list(cluster.addresses)[-1]:
            declare_queue(connection)
    return True


def publish(cluster: Cluster, value: int) -> None:
    with connect(cluster) as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        channel.basic_publish("", QUEUE, str(value), pika.BasicProperties(delivery_mode=2), mandatory=True)


def drain(cluster: Cluster) -> list[int]:
    """Retries for a while, because TCP's backoff can keep the brokers apart for a long time after the partitions."""
    values: list[int] = []
    deadline = time.monotonic() + DRAIN_TIMEOUT
    while True:
        try:
            consume_all(cluster, values)
            return values
        except (AMQPError, ConnectionRefusedError) as e:
            if time.monotonic() > deadline:
                raise OSError(repr(e)) from e  # indeterminate, since an earlier attempt may have removed messages
            time.sleep(0.5)


def consume_all(cluster: Cluster, values: list[int]) -> None:
    with connect(cluster) as connection:
        # If the queue itself is lost, its numbers are missing. An error would only leave the test without a verdict.
        declare_queue(connection)
        channel = connection.channel()
        while True:
            delivery, _, body = channel.basic_get(QUEUE)
            if delivery is None:
                return
            values.append(int(body))
            channel.basic_ack(delivery.delivery_tag)


def enqueue(cluster: Cluster, value: int) -> None:
    """Without a majority, pika waits for the confirmation forever, so another thread has to do the waiting."""
    publishers.submit(publish, cluster, value).result(CONFIRM_TIMEOUT)


serve(start, is_ready, enqueue, drain)
