"""The hunted systems and their finds, as the files system.json describe them."""

import hashlib
import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from systems import CACHE, System, install_from_conda_forge, read_system

FINDS = Path(__file__).resolve().parent
PAGES = FINDS.parents[2] / "results/studies/finds"
# What a bug does to its users, beginning with the worst. The table of finds has this order.
HARMS = "lost writes", "no restart", "lost update", "wrong data", "broken lock", "crash", "stuck work", "wrong job"
# For each kind of source file, the language and the file of its function library.
LIBRARIES = {"*.py": ("python", "glomers.py"), "*js": ("javascript", "glomers.cjs"), "*.java": ("java", "Glomers.java")}


class BadFile(Exception):
    """The message names the file, and says what is wrong with it."""


@dataclass(frozen=True)
class Find:
    name: str
    summary: str
    harm: str
    is_shown_by_hunt: bool  # or else only by a scenario that we wrote from the source
    anomaly: str  # the kind of anomaly that the scenario shows, or the verdict hung or crashed
    error: str  # a part of what the system says when it crashes, since a broken installation crashes too
    without_glomers: str  # a shell command, which exits with 0 only if it has seen the bug
    needs_cluster_and_fault: bool  # at least two servers and a fault
    doubt: str  # why a maintainer could dispute it; if not empty, it is listed apart
    replays_at: str  # the last commit of Glomers at which the scenario shows the bug; empty if it still does
    directory: Path

    @property
    def scenario(self) -> Path:
        return self.directory / f"{self.name}.txt"

    @property
    def page(self) -> Path:
        return PAGES / f"{self.name}.md"

    def count_events(self) -> int:
        """Returns the number of ops and faults in its scenario, whose lines begin with a time. It is 0 if that file is missing."""
        lines = self.scenario.read_text().splitlines() if self.scenario.exists() else []
        return sum(line[:1].isdigit() for line in lines)


@dataclass(frozen=True)
class HuntedSystem(System):
    promise: str  # a link to the system's documentation
    previous_version: str  # the release from which an experiment upgrades, or empty
    is_widely_used: bool
    faults: str  # empty if we have hardly hunted in it, and it then has no row in the tables
    actions: str  # those of a cluster's operator, or empty if the system is no cluster
    finds: list[Find]
    known: list[str]  # the reported bugs that the hunts met again, in Markdown, with links and credit

    @property
    def counted_finds(self) -> list[Find]:
        return [find for find in self.finds if not find.doubt]

    @property
    def prefix(self) -> Path:
        """Another list of packages gets another directory, because the installer does not add to an existing one."""
        packages = hashlib.sha256(repr(self.conda_forge + self.maven + self.npm).encode()).hexdigest()[:8]
        return CACHE.with_name("finds") / f"{self.name}-{self.version}-{packages}"

    def install(self) -> None:
        """Also installs the previous release from conda-forge, whose programs get names such as previous-redis-server."""
        super().install()
        if not self.previous_version:
            return
        previous = self.prefix / f"previous-{self.previous_version}"
        if not (previous / "bin").exists():
            install_from_conda_forge([package.replace(self.version, self.previous_version) for package in self.conda_forge], previous)
        for program in (previous / "bin").iterdir():
            link = self.prefix / "bin" / f"previous-{program.name}"
            if link.resolve() != program.resolve():
                link.unlink(missing_ok=True)
                link.symlink_to(program)

    def lines_of_experiment(self) -> int:
        """Counts the YAML files and programs, except those that show a find without Glomers."""
        commands = " ".join(find.without_glomers for find in self.finds)
        others = {*commands.split(), "system.json", "known-failures.yaml", *(file for _, file in LIBRARIES.values())}
        files = [file for file in self.directory.iterdir() if file.is_file() and file.suffix not in (".txt", ".svg", ".html", ".md")]
        return sum(len(file.read_bytes().splitlines()) for file in files if not {file.name, file.stem, f"./{file.name}"} & others)


def read_hunted_systems() -> list[HuntedSystem]:
    return [read_hunted_system(file) for file in sorted(FINDS.glob("*/system.json"))]


def read_hunted_system(file: Path) -> HuntedSystem:
    try:
        data = json.loads(file.read_text())
        finds = data.get("finds", {}).items()
        return HuntedSystem(
            **vars(read_system(file)),
            promise=data["promise"],
            previous_version=data.get("previous-version", ""),
            is_widely_used=data.get("widely-used", False),
            faults=data.get("faults", ""),
            actions=data.get("actions", ""),
            finds=[read_find(name, find, file.parent) for name, find in finds],
            known=data.get("known", []),
        )
    except KeyError as key:
        raise BadFile(f"{file} lacks the key {key}. {FINDS / 'README.md'} describes the keys.") from None
    except json.JSONDecodeError as error:
        raise BadFile(f"{file} is not JSON: {error}") from None


def read_find(name: str, data: dict[str, Any], directory: Path) -> Find:
    return Find(
        name=name,
        summary=data["summary"],
        harm=data["harm"],
        is_shown_by_hunt=data["shown-by-hunt"],
        anomaly=data["anomaly"],
        error=data["error"] if data["anomaly"] == "crashed" else "",
        without_glomers=data["without-glomers"],
        needs_cluster_and_fault=data.get("needs-cluster-and-fault", False),
        doubt=data.get("doubt", ""),
        replays_at=data.get("replays-at", ""),
        directory=directory,
    )
