"""Stores files on the volume servers, and runs an operator's commands in weed shell. The argument lists the masters."""

import contextlib
import json
import subprocess
import sys
import threading
import time
from typing import Any

import glomers
from seaweedfs_files import Files, request

masters = sys.argv[1].split(",")
files = Files()
shell = subprocess.Popen(
    ["weed", "shell", "-master", sys.argv[1]], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
)
shell_lock = threading.Lock()


def ask_master(path: str) -> Any:
    try:
        return json.loads(request("GET", f"{masters[0]}/{path}") or "{}")
    except OSError:
        masters.append(masters.pop(0))
        raise


def volume_of(name: str) -> str:
    return name.partition(",")[0]


def locate(volume: object) -> list[str]:
    return sorted(location["url"] for location in ask_master(f"dir/lookup?volumeId={volume}").get("locations", []))


def start() -> None:
    while True:
        with contextlib.suppress(OSError, KeyError):
            create(-1)
            create(-2)  # A new master refuses writes for a while, but only once it has a volume.
            return
        time.sleep(1)


def create(number: int) -> str:
    place = ask_master("dir/assign")
    request("PUT", f"{place['url']}/{place['fid']}?fsync=true", number)
    files.created(place["fid"], number)
    return place["fid"]


def change(choice: int, number: int | None = None) -> str:
    """Overwrites a file, or deletes it."""
    with files.change(choice, number) as name:
        servers = locate(volume_of(name))
        request("DELETE" if number is None else "PUT", f"{servers[choice % len(servers)]}/{name}?fsync=true", number)
        return name


def operate(command: str) -> str:
    assert shell.stdin and shell.stdout
    if not shell_lock.acquire(blocking=False):
        raise glomers.Failed("an earlier command is still running")
    try:
        print(">", command)
        # The shell has no prompt in a pipe, but it names a command that it does not know.
        print("lock", command, "unlock", "end-of-output", sep="\n", file=shell.stdin, flush=True)
        for line in shell.stdout:
            if "end-of-output" in line:
                return command
            print(line, end="")
        raise OSError("the shell has exited")
    finally:
        shell_lock.release()


def some_volume(choice: int) -> str:
    return volume_of(list(files.allowed)[choice % len(files.allowed)])


def operate_on_volume(command: str, choice: int) -> str:
    return operate(f"{command} -volumeId {some_volume(choice)}")


def move(choice: int) -> str:
    volume = some_volume(choice)
    sources = locate(volume)
    targets = [server for server in (f"volume-{number}:8080" for number in (1, 2, 3)) if server not in sources]
    return operate(f"volume.move -volumeId {volume} -source {sources[choice % len(sources)]} -target {targets[0]}")


def wrong() -> list[str]:
    """Reads each file from each of its servers, but stops at the fifth difference."""
    servers = {volume: locate(volume) for volume in sorted(set(map(volume_of, files.allowed)))}
    found = [f"no server has the volume {volume}" for volume in servers if not servers[volume]]
    for name in list(files.allowed):
        for server in servers[volume_of(name)]:
            found += files.compare(server, name) if len(found) < 5 else []
    return found


glomers.serve(start, create, change, operate, operate_on_volume, move, wrong)
