"""A small client for Redis' protocol, which never repeats a command."""

import socket
from typing import Any


class Error(str):
    """An error that the server has sent as its reply."""


class Connection:
    """It has no timeout but keepalive, so it breaks only if the server has died, and no command takes effect later."""

    def __init__(self, host: str, port: int = 6379) -> None:
        self.socket = socket.create_connection((host.encode(), port), timeout=1)  # type: ignore[arg-type]
        self.socket.settimeout(None)
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, 2)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, 1)
        self.replies = self.socket.makefile("rb")

    def call(self, command: str) -> Any:
        """Raises an error of the server."""
        [reply] = self.pipeline([command])
        if isinstance(reply, Error):
            raise RuntimeError(f"{command}: {reply}")
        return reply

    def pipeline(self, commands: list[str]) -> list[Any]:
        """Spaces separate the words of a command. Errors are returned like other replies."""
        lines = []
        for words in map(str.split, commands):
            lines += [f"*{len(words)}\r\n", *(f"${len(word)}\r\n{word}\r\n" for word in words)]
        self.socket.sendall("".join(lines).encode("latin-1"))
        return [self.read() for _ in commands]

    def read(self) -> Any:
        line = self.replies.readline().decode("latin-1")
        if not line.endswith("\n"):
            raise ConnectionError("the server has closed the connection")
        match line[0], line[1:-2]:
            case "-", text:
                return Error(text)
            case ":", number:
                return int(number)
            case "$" | "*", "-1":
                return None
            case "*", length:
                return [self.read() for _ in range(int(length))]
            case "$", length:
                data = self.replies.read(int(length) + 2)
                if len(data) < int(length) + 2:
                    raise ConnectionError("the server has closed the connection")
                return data[:-2].decode("latin-1")
        return line[1:-2]
