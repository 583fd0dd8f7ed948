"""Starts servers of SeaweedFS on loopback, without telemetry. They end with the program."""

import atexit
import contextlib
import http.client
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable

PORTS = iter(range(12100, 13000))


def free_port() -> int:
    """Each server also needs the port that is 10,000 higher, for gRPC."""
    for port in PORTS:
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)), socket.create_server(("127.0.0.1", port + 10000)):
            return port
    sys.exit("No port is free.")


def wait_until(condition: Callable[[], object], what: str) -> None:
    deadline = time.monotonic() + 120
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError):
            if condition():
                return
        time.sleep(0.3)
    sys.exit(f"Waited in vain until {what}.")


class Server:
    def __init__(self, *arguments: str) -> None:
        port = free_port()
        self.address = f"127.0.0.1:{port}"
        self.command = ["weed", "-logtostderr", *arguments, "-ip=127.0.0.1", f"-port={port}"]
        self.directory = tempfile.mkdtemp()
        atexit.register(shutil.rmtree, self.directory)
        atexit.register(self.stop, signal.SIGKILL)
        self.start()

    def start(self) -> None:
        self.process = subprocess.Popen(self.command, cwd=self.directory, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        wait_until(lambda: self.request("GET", "healthz"), f"{self.address} answers")

    def stop(self, stop_signal: signal.Signals) -> None:
        self.process.send_signal(stop_signal)
        self.process.wait()

    def request(self, method: str, path: str, body: str | None = None) -> tuple[int, str]:
        with contextlib.closing(http.client.HTTPConnection(self.address, timeout=60)) as connection:
            connection.request(method, f"/{path}", body)
            response = connection.getresponse()
            return response.status, response.read().decode()

    def write(self, name: str, content: str) -> None:
        assert self.request("PUT", name, content)[0] == 201

    def read(self, name: str) -> str:
        status, content = self.request("GET", name)
        return content if status == 200 else f"status {status}"


def replicate(name: str, content: str, writer: Server, reader: Server) -> None:
    writer.write(name, content)
    wait_until(lambda: reader.read(name) == content, f"the peer has {name}")


def start_filers() -> tuple[Server, Server]:
    """Returns two filers that have stored their offsets in each other's logs, which takes a minute."""
    master = Server("master", "-mdir=.", "-peers=none", "-telemetry=false")
    Server("volume", "-dir=.", "-max=30", f"-master={master.address}")
    first, second = (Server("filer", f"-master={master.address}", "-localSocket=filer.sock") for _ in range(2))
    for pause in 20, 65:
        time.sleep(pause)
        replicate(f"first-{pause}", "warm", first, second)
        replicate(f"second-{pause}", "warm", second, first)
    return first, second
