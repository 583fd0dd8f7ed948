"""The conditions of the machine under which a system runs. None of them may change its history."""

import contextlib
import os
import shutil
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from systems import SERVERS

CONDITIONS = ("quiet", "busy", "elsewhere")
EXTRA_MOUNTS = 20
# Runs in a new mount namespace. The arguments are a number of directories below $TMPDIR, and the command.
MOUNT_AND_RUN = """
mount -t tmpfs tmpfs "$TMPDIR" || exit
for i in $(seq "$1"); do
  mkdir "$TMPDIR/mount-$i" && mount -t tmpfs tmpfs "$TMPDIR/mount-$i" || exit
done
shift
exec "$@"
"""


@dataclass(frozen=True)
class Setting:
    """Where and how to start Glomers."""

    servers: Path  # a copy of experiments/hunts/servers, so that builds leave nothing in the original
    wrapper: list[str] = field(default_factory=list)
    environment: dict[str, str] = field(default_factory=dict)


@contextlib.contextmanager
def establish(condition: str, work: Path, busy_loops: int) -> Iterator[Setting]:
    if condition == "elsewhere":
        temporary = work / "elsewhere" / "another-tmp"
        temporary.mkdir(parents=True, exist_ok=True)
        environment = {"TMPDIR": str(temporary), "TERM_SESSION_ID": "of another terminal"}
        # The path is as long as the usual one, because its length changes what a program allocates, and so may change a history.
        yield Setting(copy_of_servers(work / "a" / "b" / "sub"), with_other_mounts(), environment)
    else:
        with keep_busy(busy_loops if condition == "busy" else 0):
            yield Setting(copy_of_servers(work / "servers"))


def copy_of_servers(target: Path) -> Path:
    if not target.exists():
        shutil.copytree(SERVERS, target, ignore=shutil.ignore_patterns("__pycache__", "results"))
    return target


def with_other_mounts() -> list[str]:
    """The nodes' files are then on a tmpfs, and the machine has more mounts than usual."""
    mount = ["--mount", "sh", "-c", MOUNT_AND_RUN, "sh", str(EXTRA_MOUNTS)]
    if os.geteuid() == 0:
        return ["unshare", *mount]
    # Only root can mount, so an ordinary user becomes root in one user namespace, and that user again in a second one.
    return ["unshare", "--map-root-user", *mount, "unshare", f"--map-user={os.geteuid()}", f"--map-group={os.getegid()}"]


@contextlib.contextmanager
def keep_busy(count: int) -> Iterator[None]:
    # Each loop also ends by itself if this process is killed.
    loops = [subprocess.Popen(["sh", "-c", f"while kill -0 {os.getpid()} 2>/dev/null; do :; done"]) for _ in range(count)]
    try:
        yield
    finally:
        for loop in loops:
            loop.kill()
            loop.wait()
