"""The file with the results of a measurement, and the tables that show it."""

import json
import math
import statistics
from pathlib import Path
from typing import TypedDict

from catalog import Entry, Variant
from searches import Hunt, Measurement, Settings

FILE = "known-bugs.json"
COLUMNS = ["from", "found", "tests", "CPU time", "shrunk to", "negative control"]
WIDTHS = [32, 6, 5, 6, 9, 17]


class Results(TypedDict):
    settings: Settings
    entries: dict[str, dict[str, Measurement]]  # by name and first seed
    controls: dict[str, Hunt]  # those that ran for a whole budget, by name


def read_results(directory: Path) -> Results:
    data = json.loads((directory / FILE).read_text())
    return Results(settings=data["settings"], entries=data["entries"], controls=data.get("controls", {}))


def write_results(results: Results, directory: Path) -> None:
    """Replaces the file atomically, so that an interrupted measurement can be resumed."""
    temporary = directory / f"{FILE}.new"
    temporary.write_text(json.dumps(results, indent=2) + "\n")
    temporary.replace(directory / FILE)


def is_found(measurement: Measurement) -> bool:
    return measurement["faulty"]["seed"] is not None


def has_control_failed(measurement: Measurement) -> bool:
    return measurement["control"] is not None and bool(measurement["control"]["failures"])


def count(number: int, noun: str) -> str:
    return f"{number} {noun}{'' if number == 1 else 's'}"


def describe_control(control: Hunt | None) -> str:
    if control is None:
        return "-"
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
    has_controls = any(each["control"] for each in measurements)
    controls = f", and {count(sum(map(has_control_failed, measurements)), 'control')} failed" if has_controls else ""
    return f"{sum(map(is_found, measurements))} of {count(len(measurements), 'hunt')} found the bug{median}{controls}."


def markdown(rows: list[list[str]]) -> str:
    return "\n".join("| " + " | ".join(row) + " |" for row in [rows[0], ["---"] * len(rows[0]), *rows[1:]])


def listing(entries: list[Entry]) -> str:
    def describe(variant: Variant | None) -> str:
        if variant is None:
            return "-"
        return variant.release.version + (f", `{variant.cell}`" if variant.cell else "")

    rows = [[each.name, each.title, describe(each.faulty), describe(each.control), f"[{each.credit}]({each.source})"] for each in entries]
    return markdown([["entry", "what goes wrong", "faulty", "negative control", "source"], *rows])


def seconds_of_finds(results: Results, entry: Entry) -> list[float]:
    """Returns the CPU time of each hunt until its find, which is infinite without a find within the budget."""
    hunts = [each["faulty"] for each in results["entries"].get(entry.name, {}).values()]
    times = [math.inf if hunt["seed"] is None else hunt.get("verdict_cpu_seconds", hunt["cpu_seconds"]) for hunt in hunts]
    return [time if time <= results["settings"]["budget_seconds"] else math.inf for time in times]


def describe_finds(times: list[float]) -> list[str]:
    if not times:
        return ["-", "-"]
    each = ", ".join(f"{time:.0f} s" if math.isfinite(time) else "missed" for time in times)
    return [f"{sum(map(math.isfinite, times))} of {len(times)}", each]


def most_telling_control(results: Results, entry: Entry) -> Hunt | None:
    """Returns a hunt that failed, or else the longest."""
    hunts = [results["controls"].get(entry.name), *(each["control"] for each in results["entries"].get(entry.name, {}).values())]
    measured = [hunt for hunt in hunts if hunt]
    return max(measured, key=lambda hunt: (bool(hunt["failures"]), hunt["cpu_seconds"])) if measured else None


def overview(entries: list[Entry], results: Results) -> str:
    """Returns a Markdown table of a measurement, with the held-out entries first."""
    rows = [["entry", "search developed on it", "found", "CPU time", "negative control"]]
    for entry in sorted(entries, key=lambda each: not each.is_held_out):
        if entry.name in results["entries"] or entry.name in results["controls"]:
            control = most_telling_control(results, entry)
            row = [entry.name, "no" if entry.is_held_out else "yes", *describe_finds(seconds_of_finds(results, entry))]
            row.append(describe_control(control) + (f" in {control['cpu_seconds']:.0f} s" if control else ""))
            rows.append(row)
    return (
        f"{markdown(rows)}\n\nEach hunt had {results['settings']['budget_seconds']:g} s of CPU time."
        " The times are those until the find, one for each starting seed."
    )
