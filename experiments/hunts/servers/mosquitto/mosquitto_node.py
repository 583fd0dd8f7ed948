"""A node that keeps numbers as retained messages in a Mosquitto broker, which has a bridge to that of the first node."""

import os
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from adapter import TIMEOUT, Cluster, keep_running, serve
from paho.mqtt import client as mqtt

PORT = 1883
os.environ["PATH"] += ":/usr/sbin"  # Debian's package has its server there


def start(cluster: Cluster) -> None:
    lines = [f"listener {PORT} {cluster.address}", "allow_anonymous true", "user root"]  # root stays root, and keeps its storage
    lines += ["persistence true", f"persistence_location {cluster.storage}/", "autosave_interval 1"]
    if cluster.me != cluster.first:
        lines += [f"connection {cluster.me}", f"address {cluster.addresses[cluster.first]}:{PORT}", "topic numbers/# both 1"]
        lines += ["restart_timeout 1", "keepalive_interval 5"]
    with open(cluster.storage + "/mosquitto.conf", "w") as file:
        file.writelines(line + "\n" for line in lines)
    keep_running("mosquitto", "-c", file.name)


@contextmanager
def connect(cluster: Cluster) -> Iterator[Any]:
    client = mqtt.Client()
    client.connect(cluster.address, PORT)
    try:
        yield client
    finally:
        client.disconnect()


def receive_until(client: Any, is_done: Callable[[], bool]) -> None:
    end = time.monotonic() + TIMEOUT
    while not is_done():
        if time.monotonic() > end or client.loop(0.1) != mqtt.MQTT_ERR_SUCCESS:
            raise OSError("the broker did not answer")


def read(cluster: Cluster) -> list[int]:
    """The broker sends the retained messages when a client subscribes, so a message that it publishes later marks their end."""
    numbers: set[int] = set()
    marks: list[object] = []
    mark = "marks/" + os.urandom(8).hex()
    with connect(cluster) as client:
        client.message_callback_add("numbers/#", lambda client, data, message: numbers.add(int(message.payload)))
        client.message_callback_add(mark, lambda client, data, message: marks.append(message))
        client.subscribe([("numbers/#", 0), (mark, 0)])
        client.publish(mark)
        receive_until(client, lambda: bool(marks))
    return sorted(numbers)


def add(cluster: Cluster, element: int) -> None:
    with connect(cluster) as client:
        message = client.publish(f"numbers/{element}", str(element), qos=1, retain=True)
        receive_until(client, message.is_published)


serve(start, lambda cluster: read(cluster) == [], add, read)
