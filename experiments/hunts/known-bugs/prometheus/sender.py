"""The operations of prometheus-backup.yaml, which send samples by remote write, and read them from a snapshot."""

import json
import re
import struct
import subprocess
import tempfile
import threading
import time
import urllib.request
from pathlib import Path

import glomers

API, SNAPSHOTS = "http://db:9090/api/v1", "http://db:8000"
http = urllib.request.build_opener(urllib.request.ProxyHandler({}))
clock_lock = threading.Lock()


def fetch(url: str, body: bytes | None = None) -> bytes:
    with http.open(url, body, timeout=5) as response:
        return response.read()


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number: int, content: bytes) -> bytes:
    """Encodes a string or a nested message of Protocol Buffers."""
    return varint(number << 3 | 2) + varint(len(content)) + content


def snappy(content: bytes) -> bytes:
    """Encodes up to 60 bytes as a single literal."""
    return bytes([len(content), (len(content) - 1) << 2]) + content


def unique_milliseconds() -> int:
    """A series keeps only one sample for each timestamp."""
    with clock_lock:
        time.sleep(0.001)
        return int(time.time() * 1000)


def add(number: int) -> None:
    label = field(1, b"__name__") + field(2, b"numbers")
    value, timestamp = b"\x09" + struct.pack("<d", number), b"\x10" + varint(unique_milliseconds())
    series = field(1, label) + field(2, value + timestamp)
    fetch(f"{API}/write", snappy(field(1, series)))


def download(url: str, directory: Path) -> None:
    for name in re.findall('href="(.*?)"', fetch(url).decode()):
        if name.endswith("/"):
            (directory / name).mkdir()
            download(url + name, directory / name)
        else:
            (directory / name).write_bytes(fetch(url + name))


def read() -> list[int]:
    name = json.loads(fetch(f"{API}/admin/tsdb/snapshot", b""))["data"]["name"]
    with tempfile.TemporaryDirectory() as backup:
        download(f"{SNAPSHOTS}/{name}/", Path(backup))
        Path(backup, "wal").mkdir()  # promtool expects it
        dump = subprocess.check_output(["promtool", "tsdb", "dump", backup], text=True)
    return [int(float(value)) for _, value, _ in map(str.split, dump.splitlines())]


glomers.serve(add, read)
