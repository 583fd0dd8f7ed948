"""The hunted systems and their finds, as the files system.json describe them, and the table of them all."""

import hashlib
import json
import re
from dataclasses import dataclass
from pathlib import Path

from systems import CACHE, System, read_system

FINDS = Path(__file__).resolve().parent
PAGES = FINDS.parents[1] / "results/finds"
# What a bug does to its users, beginning with the worst. The table of finds has this order.
HARMS = "lost writes", "wrong data", "broken lock", "stuck work", "wrong job"


class BadFile(Exception):
    """The message names the file, and says what is wrong with it."""


@dataclass(frozen=True)
class Find:
    name: str
    summary: str
    harm: str
    is_shown_by_hunt: bool  # or else only by a scenario that we wrote from the source
    anomaly: str  # the kind of anomaly that the scenario shows, or the verdict hung or crashed
    without_glomers: str  # a shell command, which exits with 0 only if it has seen the bug
    directory: Path

    @property
    def scenario(self) -> Path:
        return self.directory / f"{self.name}.txt"

    @property
    def page(self) -> Path:
        return PAGES / f"{self.name}.md"

    def row(self, system: System) -> str:
        origin = "a hunt" if self.is_shown_by_hunt else "the source"
        return f"| {system.title} {system.version} | [{self.summary}]({self.page.name}) | {self.harm} | {origin} |\n"


@dataclass(frozen=True)
class HuntedSystem(System):
    promise: str  # a link to the system's documentation
    faults: str
    tests: int
    cpu_minutes: float
    noise: int  # the failures that were the fault of the experiment or of Glomers
    finds: list[Find]
    known: list[str]  # the reported bugs that the hunts met again, in Markdown, with links and credit
    note: str

    @property
    def prefix(self) -> Path:
        """Another list of packages gets another directory, because the installer does not add to an existing one."""
        packages = hashlib.sha256(repr(self.conda_forge + self.maven + self.npm).encode()).hexdigest()[:8]
        return CACHE.with_name("finds") / f"{self.name}-{self.version}-{packages}"

    def row(self) -> str:
        remarks = [f"Known: {bug}" for bug in self.known] + ([self.note] if self.note else [])
        figures = f"{self.tests:,}", f"{self.cpu_minutes:g} min", str(self.noise), str(len(self.finds))
        cells = f"[{self.title}]({self.promise})", self.version, self.faults, *figures, "<br>".join(remarks)
        return f"| {' | '.join(cells)} |\n"


def read_hunted_systems() -> list[HuntedSystem]:
    return [read_hunted_system(file) for file in sorted(FINDS.glob("*/system.json"))]


def read_hunted_system(file: Path) -> HuntedSystem:
    try:
        data = json.loads(file.read_text())
        finds = data.get("finds", {}).items()
        return HuntedSystem(
            **vars(read_system(file)),
            promise=data["promise"],
            faults=data["faults"],
            tests=data["tests"],
            cpu_minutes=data["cpu-minutes"],
            noise=data["noise"],
            finds=[
                Find(name, find["summary"], find["harm"], find["shown-by-hunt"], find["anomaly"], find["without-glomers"], file.parent)
                for name, find in finds
            ],
            known=data.get("known", []),
            note=data.get("note", ""),
        )
    except KeyError as key:
        raise BadFile(f"{file} lacks the key {key}. {FINDS / 'README.md'} describes the keys.") from None
    except json.JSONDecodeError as error:
        raise BadFile(f"{file} is not JSON: {error}") from None


def table_of_finds(systems: list[HuntedSystem]) -> str:
    rows = [find.row(system) for harm in HARMS for system in systems for find in system.finds if find.harm == harm]
    return "| system | bug | harm | found by |\n|---|---|---|---|\n" + "".join(rows)


def table_of_systems(systems: list[HuntedSystem]) -> str:
    header = "| system | version | faults | tests | CPU time | false alarms | finds | remarks |\n|---|---|---|--:|--:|--:|--:|---|\n"
    finds, tests = sum(len(system.finds) for system in systems), sum(system.tests for system in systems)
    minutes, noise = sum(system.cpu_minutes for system in systems), sum(system.noise for system in systems)
    total = f"| **all {len(systems)}** | | | {tests:,} | {minutes:.0f} min | {noise} | {finds} | |\n"
    return header + "".join(system.row() for system in systems) + total


def overview(systems: list[HuntedSystem]) -> str:
    """Returns the text of results/finds/README.md with the current tables."""
    text = (PAGES / "README.md").read_text()
    for name, table in ("finds", table_of_finds(systems)), ("systems", table_of_systems(systems)):
        start, end = f"<!-- generated: {name} -->\n", "<!-- /generated -->\n"
        before, _, rest = text.partition(start)
        text = before + start + table + end + rest.partition(end)[2]
    return text


def disagreements(systems: list[HuntedSystem]) -> list[str]:
    """Says where the directories, the pages and the table do not agree."""
    finds = [find for system in systems for find in system.finds]
    problems = []
    for find in finds:
        if find.harm not in HARMS:
            problems.append(f"{find.directory / 'system.json'} has the harm {find.harm}. Choose from: {', '.join(HARMS)}")
        diagram = find.page.with_suffix(".svg")
        needed = find.directory / "experiment.yaml", find.scenario, find.page, diagram
        problems += [f"{file} is missing." for file in needed if not file.exists()]
        if find.page.exists():
            texts = f"]({diagram.name})", f"finds.py replay {find.name}\n", f"finds.py reproduce {find.name}\n"
            problems += [f"{find.page} lacks the text {text.strip()}" for text in texts if text not in find.page.read_text()]
    for page in sorted(PAGES.glob("*.md")):
        links = re.findall(r"]\(([^)#:\s]+)[)#]", page.read_text())
        problems += [f"{page} links to {link}, which is missing." for link in links if not (PAGES / link).exists()]
    names = [find.name for find in finds] + ["README"]
    problems += [f"No system.json has a find for {file}." for file in sorted(PAGES.iterdir()) if file.stem not in names]
    problems += [f"Several systems have a find {name}." for name in sorted(set(names)) if names.count(name) > 1]
    directories = [file.parent for file in sorted(FINDS.glob("*/experiment.yaml"))]
    problems += [f"{directory} has no system.json." for directory in directories if not (directory / "system.json").exists()]
    if overview(systems) != (PAGES / "README.md").read_text():
        problems.append("The table is out of date. Run: experiments/finds/finds.py table")
    return problems
