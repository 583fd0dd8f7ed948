"""Runs the experiment of one system once, and judges several such trials together."""

import json
import os
import resource
import subprocess
from dataclasses import dataclass
from pathlib import Path

from conditions import Setting
from histories import History, read_history
from systems import System


class NoHistory(Exception):
    """Glomers could not run the test. The message has what Glomers printed."""


@dataclass(frozen=True)
class Trial:
    verdict: str
    is_expected: bool  # whether the test met the expectations of its experiment
    history: History
    store: Path
    cpu_seconds: float


def run_trial(glomers: list[str], system: System, setting: Setting, results: Path) -> Trial:
    directory = setting.servers / system.name
    command = [*setting.wrapper, *glomers, f"{system.name}.yaml", "--clock", "virtual", "--format", "json", "--results", str(results)]
    environment = os.environ | system.environment() | setting.environment
    cpu_before = cpu_seconds_of_children()
    process = subprocess.run(command, cwd=directory, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    cpu_seconds = cpu_seconds_of_children() - cpu_before
    try:
        report = json.loads(process.stdout)
        store = directory / report["store"]
        history = read_history(store / "history.edn")
    except (ValueError, KeyError, OSError) as e:
        raise NoHistory(f"Glomers exited with {process.returncode}, and left no history:\n{process.stdout}{process.stderr}") from e
    is_expected = report["passed"] or (system.loses_writes and report["verdict"] == "invalid")
    return Trial(report["verdict"], is_expected, history, store, cpu_seconds)


def notices_loss(glomers: str, system: System) -> bool:
    """Runs only the control of a hunt, which prints its outcome."""
    command = [glomers, "hunt", f"{system.name}.yaml", "--control", "only"]
    return subprocess.run(command, cwd=system.directory, env=os.environ | system.environment(), stdin=subprocess.DEVNULL).returncode == 0


def cpu_seconds_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def count_histories(trials: list[Trial]) -> int:
    return len({trial.history.digest for trial in trials})


def find_problem(trials: list[Trial]) -> str | None:
    if count_histories(trials) > 1:
        return "One seed gave different histories. `glomers test --twice` finds where two runs diverge."
    for trial in trials:
        if not trial.is_expected:
            return f"The test missed the expectations of its experiment, with the verdict {trial.verdict}."
    return trials[0].history.shortcoming()
