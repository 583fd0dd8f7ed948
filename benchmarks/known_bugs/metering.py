"""Runs a command, and measures the CPU time of all processes that it starts, also while it runs."""

import ctypes
import os
import resource
import signal
import subprocess
import time
from collections import defaultdict
from pathlib import Path

PR_SET_CHILD_SUBREAPER = 36
TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
PATIENCE_SECONDS = 120  # for a command that was asked to stop


class MeteredCommand:
    """A command whose orphans become our children, so that their CPU time counts too. Only one may exist at a time."""

    def __init__(self, command: list[str], environment: dict[str, str], output: Path) -> None:
        """The command runs in the directory of the file that gets its output."""
        if ctypes.CDLL(None, use_errno=True).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0:
            raise OSError(ctypes.get_errno(), "This process cannot become a subreaper")
        self.seconds_before = seconds_of_reaped_children()
        output.parent.mkdir(parents=True, exist_ok=True)
        with output.open("w") as out, output.with_suffix(".err").open("w") as err:
            self.process = subprocess.Popen(
                command, cwd=output.parent, env=os.environ | environment, stdin=subprocess.DEVNULL, stdout=out, stderr=err
            )

    def __enter__(self) -> "MeteredCommand":
        return self

    def __exit__(self, *exception: object) -> None:
        """Stops the command if it still runs, and waits for all of its processes."""
        self.process.terminate()
        deadline = time.monotonic() + PATIENCE_SECONDS
        while self.process.poll() is None or not reap_orphans():
            if time.monotonic() > deadline:
                kill(list(seconds_by_descendant()))
            time.sleep(0.1)

    def cpu_seconds(self) -> float:
        return seconds_of_reaped_children() - self.seconds_before + sum(seconds_by_descendant().values())


def seconds_of_reaped_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def seconds_by_descendant() -> dict[int, float]:
    """Returns the CPU time of each process below this one, including that of the children that it has reaped."""
    children: dict[int, dict[int, float]] = defaultdict(dict)
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            fields = Path("/proc", pid, "stat").read_bytes().rpartition(b")")[2].split()
        except OSError:  # The process has just ended.
            continue
        parent, ticks = fields[1], fields[11:15]  # ppid, and utime to cstime in proc(5)
        children[int(parent)][int(pid)] = sum(map(int, ticks)) / TICKS_PER_SECOND
    descendants: dict[int, float] = {}
    parents = [os.getpid()]
    while parents:
        found = children.pop(parents.pop(), {})
        descendants |= found
        parents += found
    return descendants


def reap_orphans() -> bool:
    """Returns whether all have ended."""
    try:
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
        return False
    except ChildProcessError:
        return True


def kill(pids: list[int]) -> None:
    for pid in pids:
        try:
            os.kill(pid, signal.SIGKILL)
        except ProcessLookupError:
            pass
