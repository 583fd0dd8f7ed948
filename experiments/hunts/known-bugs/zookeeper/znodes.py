"""The operations of zookeeper-standalone.yaml, which keep numbers as znodes."""

import glomers
from kazoo.client import KazooClient

SERVER = "server:2181"
TIMEOUT_SECONDS = 1
client = KazooClient(SERVER, connection_retry={"max_tries": -1, "max_delay": 0.5})


def add(number: int) -> None:
    client.create_async(f"/{number}").get(timeout=TIMEOUT_SECONDS)


def read() -> list[int]:
    """Uses a new session, since a server that has lost transactions refuses every client that has seen them."""
    reader = KazooClient(SERVER)
    try:
        reader.start(timeout=TIMEOUT_SECONDS)
        return [int(name) for name in reader.get_children_async("/").get(timeout=TIMEOUT_SECONDS) if name != "zookeeper"]
    finally:
        reader.stop()
        reader.close()


client.start()
glomers.serve(add, read)
