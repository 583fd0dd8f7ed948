"""Runs a node or a solution once, on the plain Maelstrom or on an engine of Glomers, and keeps all that the test leaves."""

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

from corpus_limits import missed_limits
from corpus_nodes import Node, PlainTest
from corpus_solutions import Solution

Subject = Node | Solution

PLAIN = "plain"
ENGINE_FLAGS = {"simulator": ["--engine", "simulator"], "maelstrom": ["--engine", "local", "--clock", "virtual"]}
PASSED, FAILED, UNDECIDED, ERROR = "passed", "failed", "undecided", "error"

MAELSTROM_VERDICTS = {0: "valid", 1: "invalid", 2: "unknown"}
MAELSTROM_CRASHED = 255
# Maelstrom has one exit code for its own crashes and for those that a node causes, so only its words tell them apart.
NODE_IS_BLAMED = re.compile(r"crashed with exit status|to respond to an init message|Expected an init_ok message|Client read timeout")

# With any other exit code, Glomers has not judged the node.
GLOMERS_OUTCOMES = {0: PASSED, 1: FAILED, 4: UNDECIDED}


@dataclass(frozen=True)
class Outcome:
    """The verdict is ERROR if the test could not take place."""

    verdict: str
    reason: str = ""


class Runner:
    """Runs tests from several threads. Each test has a directory with its command, its console output and its store."""

    def __init__(self, work: Path, maelstrom: Path, glomers: Path, seed: int, timeout_seconds: int) -> None:
        self.work, self.maelstrom, self.glomers, self.seed, self.timeout_seconds = work, maelstrom, glomers, seed, timeout_seconds
        self.lock = threading.Lock()
        self.running: set[int] = set()
        self.is_stopped = False

    def plain_directory(self, subject: Subject, number: int) -> Path:
        return self.work / "runs" / subject.name / f"{PLAIN}-{number}"

    def stored_plain(self, subject: Subject, number: int) -> Outcome | None:
        """Returns the outcome of an earlier try, unless it was an error or the program or its options have changed."""
        try:
            stored = json.loads((self.plain_directory(subject, number) / "outcome.json").read_text())
        except (FileNotFoundError, json.JSONDecodeError):
            return None
        is_current = stored["fingerprint"] == subject.fingerprint and stored["verdict"] in (PASSED, FAILED)
        return Outcome(stored["verdict"], stored["reason"]) if is_current else None

    def run_plain(self, subject: Subject, executable: Path, number: int) -> Outcome:
        """A try passes if each of its tests does. Challenge 6b has two."""
        directory = emptied(self.plain_directory(subject, number))
        outcomes = (self.run_plain_test(test, executable, emptied(directory / f"test-{index}"))
                    for index, test in enumerate(subject.plain_tests, 1))
        return recorded(subject, directory, next((outcome for outcome in outcomes if outcome.verdict != PASSED), Outcome(PASSED)))

    def run_plain_test(self, test: PlainTest, executable: Path, directory: Path) -> Outcome:
        options = [word for name, value in test.options.items() for word in (f"--{name}", str(value))]
        code = self.execute(directory, [str(self.maelstrom / "maelstrom"), "test", "-w", test.workload, "--bin", str(executable), *options])
        results = directory / "store/latest/results.edn"
        # A JVM that cannot start also exits with 1, but leaves no results.
        if code in MAELSTROM_VERDICTS and results.exists():
            if code != 0:
                return Outcome(FAILED, MAELSTROM_VERDICTS[code])
            missed = missed_limits(test.limits, results.read_text())
            return Outcome(FAILED, f"missed {' and '.join(missed)}") if missed else Outcome(PASSED)
        if code == MAELSTROM_CRASHED and NODE_IS_BLAMED.search((directory / "console.txt").read_text(errors="replace")):
            return Outcome(FAILED, "crashed")
        return self.error(directory, code)

    def run_engine(self, subject: Subject, executable: Path, engine: str) -> Outcome:
        directory = emptied(self.work / "runs" / subject.name / engine)
        if isinstance(subject, Solution):
            selection = ["gossip-glomers", "--only", subject.challenge, "--node", str(executable)]
        else:
            experiment = {"question": "Does the node pass?", "workload": subject.workload, "node": {"command": [str(executable)]},
                          "options": subject.options}
            (directory / "corpus.yaml").write_text(json.dumps(experiment, indent=2) + "\n")
            selection = ["corpus.yaml"]
        code = self.execute(directory, [str(self.glomers), "run", *selection, *ENGINE_FLAGS[engine], "--seed", str(self.seed),
                                        "--no-shrink", "--results", "results"])
        tables = directory.glob("results/*/[0-9]*/cells.csv")
        outcomes = {row["outcome"] for table in tables for row in csv.DictReader(table.read_text().splitlines(keepends=True))}
        # The exit code alone cannot tell an undecided test from an unfinished one, or a failure from a JVM that cannot start.
        verdict = None if code is None else GLOMERS_OUTCOMES.get(code)
        return recorded(subject, directory, Outcome(verdict) if verdict and verdict in outcomes else self.error(directory, code))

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


def signal_group(group: int, number: signal.Signals) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(group, number)


def emptied(directory: Path) -> Path:
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    return directory


def recorded(subject: Subject, directory: Path, outcome: Outcome) -> Outcome:
    record = {"verdict": outcome.verdict, "reason": outcome.reason, "fingerprint": subject.fingerprint}
    (directory / "outcome.json").write_text(json.dumps(record, indent=2) + "\n")
    return outcome
