"""Runs one test of a node, on the plain Maelstrom or on an engine of Glomers, and keeps all that the test leaves."""

import contextlib
import csv
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import threading
from dataclasses import dataclass
from pathlib import Path

from corpus_nodes import Node

PLAIN = "plain"
ENGINE_FLAGS = {"virtual": ["--engine", "local", "--clock", "virtual"], "simulator": ["--engine", "simulator"]}
VALID, ERROR = "valid", "error"

MAELSTROM_VERDICTS = {0: VALID, 1: "invalid", 2: "unknown"}
MAELSTROM_CRASHED = 255
# Maelstrom has one exit code for its own crashes and for those that a node causes, so only its words tell them apart.
NODE_IS_BLAMED = re.compile(r"crashed with exit status|to respond to an init message|Expected an init_ok message|Client read timeout")

# With any other exit code or status, Glomers has not judged the node.
GLOMERS_PASSED, GLOMERS_FAILED = 0, (1, 4)
FAILING_STATUSES = ("invalid", "unknown", "crashed", "hung")

# A kind of warning, and our name for the gap in the screen's list "Not tested".
STRICTER, RACES_NOT_TESTED = "stricter", "races-not-tested"


@dataclass(frozen=True)
class Outcome:
    """A verdict, or ERROR and the reason for which the test could not take place."""

    verdict: str
    reason: str = ""
    # The kinds of an engine's warnings, and RACES_NOT_TESTED.
    notices: tuple[str, ...] = ()


class Runner:
    """Runs tests from several threads. Each test has a directory with its command, its console output and its store."""

    def __init__(self, work: Path, maelstrom: Path, glomers: Path, seed: int, timeout_seconds: int) -> None:
        self.work, self.maelstrom, self.glomers, self.seed, self.timeout_seconds = work, maelstrom, glomers, seed, timeout_seconds
        self.lock = threading.Lock()
        self.running: set[int] = set()
        self.is_stopped = False

    def plain_directory(self, node: Node, number: int) -> Path:
        return self.work / "runs" / node.name / f"{PLAIN}-{number}"

    def stored_plain(self, node: Node, number: int) -> Outcome | None:
        """Returns the outcome of an earlier try, unless it was an error or the node or its options have changed."""
        try:
            stored = json.loads((self.plain_directory(node, number) / "outcome.json").read_text())
        except (FileNotFoundError, json.JSONDecodeError):
            return None
        return Outcome(stored["verdict"]) if stored["fingerprint"] == node.fingerprint and stored["verdict"] != ERROR else None

    def run_plain(self, node: Node, executable: Path, number: int) -> Outcome:
        directory = emptied(self.plain_directory(node, number))
        options = [word for name, value in node.options.items() for word in (f"--{name}", str(value))]
        code = self.execute(directory, [str(self.maelstrom / "maelstrom"), "test", "-w", node.workload, "--bin", str(executable), *options])
        # A JVM that cannot start also exits with 1, but leaves no results.
        if code in MAELSTROM_VERDICTS and (directory / "store/latest/results.edn").exists():
            outcome = Outcome(MAELSTROM_VERDICTS[code])
        elif code == MAELSTROM_CRASHED and NODE_IS_BLAMED.search((directory / "console.txt").read_text(errors="replace")):
            outcome = Outcome("crashed")
        else:
            outcome = self.error(directory, code)
        return recorded(node, directory, code, outcome)

    def run_engine(self, node: Node, executable: Path, engine: str) -> Outcome:
        directory = emptied(self.work / "runs" / node.name / engine)
        experiment = {"question": "Does the node pass?", "workload": node.workload, "node": {"command": [str(executable)]},
                      "options": node.options}
        (directory / "corpus.yaml").write_text(json.dumps(experiment, indent=2) + "\n")
        code = self.execute(directory, [str(self.glomers), "run", "corpus.yaml", *ENGINE_FLAGS[engine], "--seed", str(self.seed),
                                        "--no-shrink", "--results", "results"])
        tables = directory.glob("results/corpus/[0-9]*/cells.csv")
        match [(row["status"], row["outcome"]) for table in tables for row in csv.DictReader(table.read_text().splitlines(keepends=True))]:
            case [("valid", "passed")] if code == GLOMERS_PASSED:
                outcome = Outcome(VALID, notices=notices_in(directory))
            case [(status, "failed" | "undecided")] if status in FAILING_STATUSES and code in GLOMERS_FAILED:
                outcome = Outcome(status, notices=notices_in(directory))
            case _:
                outcome = self.error(directory, code)
        return recorded(node, directory, code, outcome)

    def error(self, directory: Path, code: int | None) -> Outcome:
        ending = f"took more than {self.timeout_seconds} s" if code is None else f"ended with {code}"
        return Outcome(ERROR, f"The command {ending}, and gave no verdict on the node. See {directory / 'console.txt'}.")

    def execute(self, directory: Path, command: list[str]) -> int | None:
        """Returns the exit code, or None after the timeout. No process of the command's group outlives this call."""
        (directory / "command.txt").write_text(shlex.join(command) + "\n")
        with (directory / "console.txt").open("w") as console, self.lock:
            if self.is_stopped:
                raise InterruptedError
            process = subprocess.Popen(command, cwd=directory, stdin=subprocess.DEVNULL, stdout=console, stderr=subprocess.STDOUT,
                                       start_new_session=True)
            self.running.add(process.pid)
        try:
            return process.wait(self.timeout_seconds)
        except subprocess.TimeoutExpired:
            # Glomers gets a moment to end its nodes, which need not be in its process group.
            signal_group(process.pid, signal.SIGTERM)
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(10)
            return None
        finally:
            with self.lock:
                self.running.remove(process.pid)
            signal_group(process.pid, signal.SIGKILL)
            process.wait()

    def stop(self) -> None:
        with self.lock:
            self.is_stopped = True
            for group in self.running:
                signal_group(group, signal.SIGTERM)


def notices_in(directory: Path) -> tuple[str, ...]:
    cell = json.loads(next(directory.glob("results/corpus/[0-9]*/cells/*/cell.json")).read_text())
    gaps = [RACES_NOT_TESTED] if cell.get("basis", {}).get("preemptions") == 0 else []
    return (*cell.get("warningKinds", []), *gaps)


def signal_group(group: int, number: signal.Signals) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(group, number)


def emptied(directory: Path) -> Path:
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    return directory


def recorded(node: Node, directory: Path, code: int | None, outcome: Outcome) -> Outcome:
    record = {"verdict": outcome.verdict, "reason": outcome.reason, "exitCode": code, "fingerprint": node.fingerprint}
    (directory / "outcome.json").write_text(json.dumps(record, indent=2) + "\n")
    return outcome
