"""The file with the results of a measurement, and the tables that show it."""

import json
import math
import statistics
from pathlib import Path
from typing import TypedDict

from catalog import Entry, Variant
from searches import Hunt, Measurement, Settings

FILE = "known-bugs.json"
COLUMNS = ["found", "tests", "CPU time", "shrunk to", "control"]
WIDTHS = [32, 5, 6, 9, 17]


class Results(TypedDict):
    settings: Settings
    entries: dict[str, Measurement]


def read_results(directory: Path) -> Results:
    data = json.loads((directory / FILE).read_text())
    return Results(settings=data["settings"], entries=data["entries"])


def write_results(results: Results, directory: Path) -> None:
    """Replaces the file atomically, so that an interrupted measurement can be resumed."""
    temporary = directory / f"{FILE}.new"
    temporary.write_text(json.dumps(results, indent=2) + "\n")
    temporary.replace(directory / FILE)


def is_found(measurement: Measurement) -> bool:
    return measurement["faulty"]["seed"] is not None


def has_control_failed(measurement: Measurement) -> bool:
    return bool(measurement["control"]["failures"])


def count(number: int, noun: str) -> str:
    return f"{number} {noun}{'' if number == 1 else 's'}"


def describe_control(control: Hunt) -> str:
    if control["failures"]:
        return "FAILED: " + ", ".join(f"{kind} in {count(tests, 'test')}" for kind, tests in control["failures"].items())
    unjudged = control["tests_without_verdict"]
    return f"passed {count(control['tests'] - unjudged, 'test')}" + (f", {unjudged} without a verdict" if unjudged else "")


def cells(measurement: Measurement) -> list[str]:
    faulty, shrunk = measurement["faulty"], measurement["shrunk"]
    size = f"{count(shrunk['ops'], 'op')}, {count(shrunk['faults'], 'fault')}" if shrunk else "-"
    found = "yes" if is_found(measurement) else "no"
    return [found, str(faulty["tests"]), f"{faulty['cpu_seconds']:.0f} s", size, describe_control(measurement["control"])]


def line(row: list[str]) -> str:
    return " ".join([*(cell.ljust(width) for cell, width in zip(row[:-1], WIDTHS)), row[-1]])


def summary(measurements: list[Measurement]) -> str:
    """In the median, a bug that was not found counts as more tests than any that was."""
    tests = statistics.median(each["faulty"]["tests"] if is_found(each) else math.inf for each in measurements)
    median = f", after a median of {tests:g} {'test' if tests == 1 else 'tests'}" if math.isfinite(tests) else ""
    failed = count(sum(map(has_control_failed, measurements)), "control")
    return f"The hunts found {sum(map(is_found, measurements))} of {count(len(measurements), 'bug')}{median}, and {failed} failed."


def markdown(rows: list[list[str]]) -> str:
    return "\n".join("| " + " | ".join(row) + " |" for row in [rows[0], ["---"] * len(rows[0]), *rows[1:]])


def listing(entries: list[Entry]) -> str:
    def describe(variant: Variant) -> str:
        return variant.release.version + (f", `{variant.cell}`" if variant.cell else "")

    rows = [[each.name, each.title, describe(each.faulty), describe(each.control), f"[{each.credit}]({each.source})"] for each in entries]
    return markdown([["entry", "what goes wrong", "faulty", "control", "source"], *rows])


def comparison(results_by_name: dict[str, Results]) -> str:
    """Returns a Markdown table with a group of columns for each measurement. Each summary covers the entries that all have."""
    names = [set(results["entries"]) for results in results_by_name.values()]
    rows = [["entry", *(f"{name}: {column}" for name in results_by_name for column in COLUMNS)]]
    for entry in sorted(set.union(*names)):
        row = [entry]
        for results in results_by_name.values():
            row += cells(results["entries"][entry]) if entry in results["entries"] else [""] * len(COLUMNS)
        rows.append(row)
    lines = [markdown(rows), ""]
    for name, results in results_by_name.items():
        settings, common = results["settings"], [results["entries"][entry] for entry in set.intersection(*names)]
        limits = f"Each hunt began at seed {settings['first_seed']}, and had {settings['budget_seconds']:g} s of CPU time."
        lines.append(f"- {name}: {limits} {summary(common) if common else ''}".rstrip())
    return "\n".join(lines)
