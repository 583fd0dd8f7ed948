"""What each file may contain after the requests so far, and an HTTP client that never repeats a request."""

import contextlib
import socket
from collections.abc import Iterator

Content = int | None  # None stands for a missing file.


def request(method: str, url: str, content: Content = None) -> str | None:
    """Returns the body, or None for the status 404. The URL has no scheme."""
    server, _, path = url.partition("/")
    host, port = server.split(":")
    body = "" if content is None else str(content)
    with socket.create_connection((host, int(port)), timeout=2) as connection:
        connection.sendall(f"{method} /{path} HTTP/1.0\r\nHost: {server}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        response = connection.makefile(encoding="latin-1")
        status = response.readline()[9:12]
        length = 0 if status == "204" else -1  # The server can take long to close the connection.
        while header := response.readline().strip():
            if header.startswith("Content-Length:"):
                length = int(header.split()[1])
        reply = response.read(length)
    if status == "404" and method == "GET":
        return None
    if not status.startswith("2"):
        raise OSError(f"{method} {url}: {status} {reply[:200]}")
    return reply


class Files:
    """The changes of one file take turns, and end with the first one that is indeterminate."""

    def __init__(self) -> None:
        self.allowed: dict[str, list[Content]] = {}
        self.idle: list[str] = []

    def created(self, name: str, content: Content) -> None:
        self.allowed[name] = [content]
        self.idle.append(name)

    @contextlib.contextmanager
    def change(self, choice: int, content: Content) -> Iterator[str]:
        """Yields the name of an existing file, which the caller gives this content."""
        name = self.idle.pop(choice % len(self.idle))
        self.allowed[name].append(content)
        yield name
        self.allowed[name] = [content]
        if content is not None:
            self.idle.append(name)

    def compare(self, server: str, name: str) -> list[str]:
        try:
            reply = request("GET", f"{server}/{name}")
        except OSError as error:
            return [f"{server} cannot read {name}: {error}"]
        if str(reply) in map(str, self.allowed[name]):
            return []
        return [f"{server} has {reply} in {name}, and not one of {self.allowed[name]}"]
