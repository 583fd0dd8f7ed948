"""What the benchmark does with one entry: it plays the witness, or it hunts, shrinks the find and tests the control."""

import csv
import json
import os
import re
import resource
import shutil
import subprocess
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import TypedDict

from catalog import Entry, Variant

# A hunt ends by its CPU time, and shrinking by its trials, so these limits must not be reached first.
MAX_TESTS, MAX_TIME = 1_000_000, "1000h"


class GlomersFailed(Exception):
    """Glomers did not run the tests. The message has what Glomers printed."""

    def __init__(self, output: Path) -> None:
        lines = (output.read_text() + output.with_suffix(".err").read_text()).splitlines()
        super().__init__("\n".join([f"Glomers could not run the tests. {output} and the file beside it end with:", *lines[-15:]]))


class Settings(TypedDict):
    glomers: str
    budget_seconds: float
    hunt_arguments: list[str]
    shrink_trials: int
    has_controls: bool


class Hunt(TypedDict):
    tests: int
    cpu_seconds: float  # of the whole hunt, with the replay that confirms the find
    verdict_cpu_seconds: float  # until the last test had its verdict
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
    control: Hunt | None


@dataclass(frozen=True)
class Witness:
    verdict: str
    anomalies: list[str]
    cpu_seconds: float


def run(command: list[str], variant: Variant, output: Path) -> tuple[int, float]:
    """Runs a command in the directory of the file that gets its output. Returns the exit code, and the CPU time of all processes."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    output.parent.mkdir(parents=True, exist_ok=True)
    with output.open("w") as out, output.with_suffix(".err").open("w") as err:
        environment = os.environ | variant.environment()
        process = subprocess.Popen(command, cwd=output.parent, env=environment, stdin=subprocess.DEVNULL, stdout=out, stderr=err)
    try:
        exit_code = process.wait()
    finally:
        process.terminate()
        process.wait()
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return exit_code, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def play_witness(entry: Entry, variant: Variant, glomers: str, directory: Path) -> Witness:
    experiment, output = entry.copy_witness(directory), directory / f"{variant.name}.json"
    command = [glomers, "test", str(experiment), *variant.selection(), "--clock", "virtual", "--format", "json", "--results", variant.name]
    _, cpu_seconds = run(command, variant, output)
    try:
        report = json.loads(output.read_text())
    except ValueError as e:
        raise GlomersFailed(output) from e
    kinds = {anomaly["kind"] for anomaly in report["anomalies"]}
    if report["verdict"] == "crashed":  # A hunt counts a crash as a failure of this kind too.
        kinds.add("crashed")
    return Witness(report["verdict"], sorted(kinds), cpu_seconds)


def measure(entry: Entry, first_seed: int, settings: Settings, directory: Path) -> Measurement:
    experiment = entry.copy_experiment(directory)

    def hunt_in(variant: Variant, max_tests: int) -> Hunt:
        return hunt(experiment, variant, entry.anomalies, range(first_seed, first_seed + max_tests), settings, directory)

    faulty = hunt_in(entry.faulty, MAX_TESTS)
    is_shrinkable = faulty["seed"] is not None and settings["shrink_trials"] > 0
    shrunk = shrink(entry.faulty, faulty, settings, directory) if is_shrinkable else None
    control = hunt_in(entry.control, max(1, faulty["tests"])) if entry.control and settings["has_controls"] else None
    return Measurement(faulty=faulty, shrunk=shrunk, control=control)


def measure_control(entry: Entry, control: Variant, first_seed: int, settings: Settings, directory: Path) -> Hunt:
    """Hunts for the whole budget."""
    return hunt(entry.copy_experiment(directory), control, [], range(first_seed, first_seed + MAX_TESTS), settings, directory)


def run_positive_control(entry: Entry, glomers: str, directory: Path) -> tuple[bool, str]:
    """Returns whether the workload has noticed data that was lost on purpose, and what Glomers says about that."""
    variant, output = entry.control or entry.faulty, directory / "positive-control.log"
    command = [glomers, "hunt", str(entry.copy_experiment(directory)), *variant.selection(), "--control", "only"]
    exit_code, _ = run(command, variant, output)
    if exit_code not in (0, 4):
        raise GlomersFailed(output)
    return exit_code == 0, "Self-test: " + " ".join(output.read_text().rpartition("Self-test: ")[2].split())


def hunt(experiment: Path, variant: Variant, anomalies: list[str], seeds: range, settings: Settings, directory: Path) -> Hunt:
    """Hunts until a test shows one of the anomalies. They only end the hunt, and do not change its tests."""
    archive, output = directory / variant.name, directory / f"{variant.name}.log"
    command = [settings["glomers"], "hunt", str(experiment), *variant.selection(), "--clock", "virtual", "--results", str(archive)]
    command += ["--from", str(seeds.start), "--jobs", "1", "--no-shrink", *settings["hunt_arguments"]]
    if not any(word.split("=")[0] == "--hunt" for word in command):
        command += ["--hunt", "swarm"]  # A hunt of a single seed has another default.
    command += ["--seeds", str(len(seeds)), "--budget", f"{settings['budget_seconds']:.0f}s-cpu"]
    exit_code, cpu_seconds = run(command + [f"--until={anomaly}" for anomaly in anomalies], variant, output)
    if exit_code not in (0, 1, 4):  # With 4, the hunt has left something undecided.
        raise GlomersFailed(output)
    tests = [test for file in archive.glob("*/hunt-*/plays.csv") for test in csv.DictReader(file.read_text().splitlines())]
    is_found = bool(tests) and tests[-1]["failure"] in anomalies
    finds = [json.loads(file.read_text()) for file in archive.glob("*/hunt-*/finds/*.json")]
    without_verdict = {find["failure"] for find in finds if find["status"] == "timed-out"}
    failures = [test["failure"] for test in tests if test["failure"]]
    return Hunt(
        tests=len(tests),
        cpu_seconds=round(cpu_seconds, 1),
        verdict_cpu_seconds=round(int(tests[-1]["cpu-ms"]) / 1000, 1) if tests else 0,
        seed=int(tests[-1]["seed"]) if is_found else None,
        failures=dict(Counter(failure for failure in failures if failure not in without_verdict)),
        tests_without_verdict=sum(test["failure"] in without_verdict or test.get("has-evidence") == "false" for test in tests),
    )


def shrink(variant: Variant, found: Hunt, settings: Settings, directory: Path) -> Shrunk | None:
    """Returns None if Glomers wrote no scenario, as for a failure that does not reproduce. shrink.log then says why."""
    find = next((directory / variant.name).glob(f"*/hunt-*/finds/*seed={found['seed']}.json"))
    scenario = directory / "shrunk.txt"
    limits = ["--trials", str(settings["shrink_trials"]), "--budget", MAX_TIME]
    command = [settings["glomers"], "shrink", str(find), *limits, "--scenario-out", str(scenario)]
    exit_code, cpu_seconds = run(command, variant, directory / "shrink.log")
    if exit_code != 0:
        return None
    events = re.findall(r"^[\d.]+ (\S+)", scenario.read_text(), re.MULTILINE)
    faults = [event for event in events if event.startswith("start-") or event in ("kill", "pause", "leave", "preempt")]
    return Shrunk(ops=events.count("client"), faults=len(faults), cpu_seconds=round(cpu_seconds, 1))


def copy_diagram(entry: Entry, directory: Path, diagrams: Path) -> None:
    """Shrinking draws a page for each scenario, and a picture if the scenario is small enough."""
    for suffix in (".svg", ".html"):
        if (diagram := directory / f"shrunk{suffix}").exists():
            diagrams.mkdir(exist_ok=True)
            shutil.copyfile(diagram, diagrams / f"{entry.name}{suffix}")
