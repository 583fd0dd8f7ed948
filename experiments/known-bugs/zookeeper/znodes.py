"""The operations of zookeeper-standalone.yaml, which keep numbers as znodes."""

import glomers
from kazoo.client import KazooClient

TIMEOUT_SECONDS = 1
client = KazooClient("server:2181", connection_retry={"max_tries": -1, "max_delay": 0.5})


def add(number: int) -> None:
    client.create_async(f"/{number}").get(timeout=TIMEOUT_SECONDS)


def read() -> list[int]:
    return [int(name) for name in client.get_children_async("/").get(timeout=TIMEOUT_SECONDS) if name != "zookeeper"]


client.start()
glomers.serve(add, read)
