"""What the benchmark does with one entry: it plays the witness, or it hunts, shrinks the find and tests the control."""

import csv
import itertools
import json
import re
import shutil
import time
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import TypedDict

from catalog import Entry, Variant
from metering import MeteredCommand

POLL_SECONDS = 0.5
POLLS_PER_BUDGET_CHECK = 6  # A check reads the state of every process on the machine.
# The benchmark ends each search by its CPU time or its trials, so the limits of Glomers must not be reached first.
MAX_TESTS, MAX_TIME = 1_000_000, "1000h"


class GlomersFailed(Exception):
    """Glomers did not run the tests. The message has what Glomers printed."""

    def __init__(self, output: Path) -> None:
        lines = (output.read_text() + output.with_suffix(".err").read_text()).splitlines()
        super().__init__("\n".join([f"Glomers could not run the tests. {output} and the file beside it end with:", *lines[-15:]]))


class Settings(TypedDict):
    glomers: str
    budget_seconds: float
    first_seed: int
    hunt_arguments: list[str]
    shrink_trials: int


class Hunt(TypedDict):
    tests: int
    cpu_seconds: float
    seed: int | None  # of the test that showed the bug
    failures: dict[str, int]  # the number of tests with each kind of failure, without those that have no verdict
    tests_without_verdict: int


class Shrunk(TypedDict):
    ops: int
    faults: int
    cpu_seconds: float


class Measurement(TypedDict):
    faulty: Hunt
    shrunk: Shrunk | None
    control: Hunt


@dataclass(frozen=True)
class Witness:
    verdict: str
    anomalies: list[str]
    cpu_seconds: float


def play_witness(entry: Entry, variant: Variant, glomers: str, directory: Path) -> Witness:
    experiment, output = entry.copy_witness(directory), directory / f"{variant.name}.json"
    command = [glomers, "test", str(experiment), *variant.selection(), "--clock", "virtual", "--format", "json", "--results", variant.name]
    with MeteredCommand(command, variant.environment(), output) as test:
        test.process.wait()
    try:
        report = json.loads(output.read_text())
    except ValueError as e:
        raise GlomersFailed(output) from e
    return Witness(report["verdict"], sorted({anomaly["kind"] for anomaly in report["anomalies"]}), test.cpu_seconds())


def measure(entry: Entry, settings: Settings, directory: Path) -> Measurement:
    """The control gets the same flags as the faulty side, because the number of seeds can change how Glomers hunts."""
    experiment = entry.copy_experiment(directory)
    faulty = hunt(experiment, entry.faulty, entry.anomalies, MAX_TESTS, settings, directory)
    is_shrinkable = faulty["seed"] is not None and settings["shrink_trials"] > 0
    shrunk = shrink(entry.faulty, faulty, settings, directory) if is_shrinkable else None
    control = hunt(experiment, entry.control, entry.anomalies, max(1, faulty["tests"]), settings, directory)
    return Measurement(faulty=faulty, shrunk=shrunk, control=control)


def hunt(experiment: Path, variant: Variant, anomalies: list[str], max_tests: int, settings: Settings, directory: Path) -> Hunt:
    """Hunts until a test shows one of the anomalies. Glomers is not told about them, and continues after other failures."""
    archive, output = directory / variant.name, directory / f"{variant.name}.log"
    command = [settings["glomers"], "hunt", str(experiment), *variant.selection(), "--clock", "virtual", "--results", str(archive)]
    command += ["--from", str(settings["first_seed"]), "--seeds", str(MAX_TESTS), "--failures", str(MAX_TESTS), "--budget", MAX_TIME]
    command += ["--jobs", "1", "--no-shrink", *settings["hunt_arguments"]]
    with MeteredCommand(command, variant.environment(), output) as search:
        for poll in itertools.count(1):
            time.sleep(POLL_SECONDS)
            has_ended = search.process.poll() is not None
            tests = read_tests(archive, anomalies)[:max_tests]
            is_found = bool(tests) and tests[-1]["failure"] in anomalies
            if is_found or len(tests) == max_tests:
                break
            if has_ended:
                raise GlomersFailed(output)
            if poll % POLLS_PER_BUDGET_CHECK == 0 and search.cpu_seconds() >= settings["budget_seconds"]:
                break
        cpu_seconds = search.cpu_seconds()
    finds = [json.loads(file.read_text()) for file in archive.glob("*/hunt-*/finds/*.json")]
    without_verdict = {find["failure"] for find in finds if find["status"] == "unknown"}
    failures = [test["failure"] for test in tests if test["failure"]]
    return Hunt(
        tests=len(tests),
        cpu_seconds=round(cpu_seconds, 1),
        seed=int(tests[-1]["seed"]) if is_found else None,
        failures=dict(Counter(failure for failure in failures if failure not in without_verdict)),
        tests_without_verdict=sum(failure in without_verdict for failure in failures),
    )


def read_tests(archive: Path, anomalies: list[str]) -> list[dict[str, str]]:
    """Returns the complete rows of the hunt's plays.csv, up to the first one with one of the anomalies."""
    tests = []
    for file in archive.glob("*/hunt-*/plays.csv"):
        for test in csv.DictReader(file.read_text().split("\n")[:-1]):
            tests.append(test)
            if test["failure"] in anomalies:
                break
    return tests


def shrink(variant: Variant, found: Hunt, settings: Settings, directory: Path) -> Shrunk | None:
    """Returns None if Glomers wrote no scenario, as for a failure that does not reproduce. shrink.log then says why."""
    find = next((directory / variant.name).glob(f"*/hunt-*/finds/*seed={found['seed']}.json"))
    scenario = directory / "shrunk.txt"
    limits = ["--trials", str(settings["shrink_trials"]), "--budget", MAX_TIME]
    command = [settings["glomers"], "shrink", str(find), *limits, "--scenario-out", str(scenario)]
    with MeteredCommand(command, variant.environment(), directory / "shrink.log") as search:
        exit_code = search.process.wait()
    if exit_code != 0:
        return None
    events = re.findall(r"^[\d.]+ (\S+)", scenario.read_text(), re.MULTILINE)
    faults = [event for event in events if event.startswith("start-") or event in ("kill", "pause", "leave", "preempt")]
    return Shrunk(ops=events.count("client"), faults=len(faults), cpu_seconds=round(search.cpu_seconds(), 1))


def copy_diagram(entry: Entry, directory: Path, diagrams: Path) -> None:
    """Shrinking draws a page for each scenario, and a picture if the scenario is small enough."""
    for suffix in (".svg", ".html"):
        if (diagram := directory / f"shrunk{suffix}").exists():
            diagrams.mkdir(exist_ok=True)
            shutil.copyfile(diagram, diagrams / f"{entry.name}{suffix}")
