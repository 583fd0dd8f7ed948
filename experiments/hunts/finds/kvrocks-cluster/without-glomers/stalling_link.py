"""Imitates a partition between two nodes on loopback."""

import contextlib
import socket
import threading
import time


class Link:
    """A proxy that changes no byte, but delays the first connection that sends a given word."""

    def __init__(self, target_port: int, word: bytes) -> None:
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        self.word = word
        self.has_stalled = False
        self.retransmission = threading.Event()
        threading.Thread(target=self.accept, args=[target_port], daemon=True).start()

    def accept(self, target_port: int) -> None:
        while True:
            ends = self.listener.accept()[0], socket.create_connection(("127.0.0.1", target_port))
            for direction in ends, ends[::-1]:
                threading.Thread(target=self.forward, args=direction, daemon=True).start()

    def forward(self, sender: socket.socket, receiver: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := sender.recv(65536):
                if self.word in data and not self.has_stalled:
                    self.has_stalled = True
                    self.retransmission.wait()
                receiver.sendall(data)
            receiver.shutdown(socket.SHUT_WR)

    def deliver(self) -> None:
        self.retransmission.set()
        time.sleep(2)
