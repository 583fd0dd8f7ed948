"""The entries of the benchmark, as the files in ../entries describe them."""

import json
import os
import re
import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from systems import CACHE, SERVERS, System

KNOWN_BUGS = Path(__file__).resolve().parents[2] / "experiments/hunts/known-bugs"
# PostgreSQL runs as another user, who could not reach the home directory of root.
RELEASES = Path("/var/cache/glomers/known-bugs") if os.geteuid() == 0 else CACHE.with_name("known-bugs")


class Release(System):
    """One version of a system, which is installed as those of the corpus are."""

    @property
    def prefix(self) -> Path:
        return RELEASES / f"{self.name}-{self.version}"


@dataclass(frozen=True)
class Variant:
    """The faulty side of an entry, or its control."""

    name: str
    release: Release
    cell: str | None

    def selection(self) -> list[str]:
        return ["--cell", self.cell] if self.cell else []

    def environment(self) -> dict[str, str]:
        return self.release.environment() | {"SERVER_RELEASE": str(self.release.prefix)}


@dataclass(frozen=True)
class Entry:
    name: str
    title: str
    source: str
    credit: str
    experiment: str  # relative to the directory known-bugs
    anomalies: list[str]  # the kinds of failure that the published bug causes
    faulty: Variant
    control: Variant | None  # None if no fixed release can be installed
    is_quick: bool
    is_held_out: bool  # whether the search was developed without this entry

    def has_crashes(self) -> bool:
        return re.search(r"^[^#\n]*\b(kill|power-failure)\b", (KNOWN_BUGS / self.experiment).read_text(), re.MULTILINE) is not None

    def install(self) -> None:
        self.faulty.release.install()
        if self.control:
            self.control.release.install()

    def copy_experiment(self, directory: Path) -> Path:
        """Returns a copy with all files that it needs, so that builds stay out of the repository and finds remain replayable."""
        for source in (KNOWN_BUGS, SERVERS, SERVERS.with_name("crash-recovery")):
            shutil.copytree(source, directory / source.name, dirs_exist_ok=True)
        return directory / KNOWN_BUGS.name / self.experiment

    def copy_witness(self, directory: Path) -> Path:
        """Returns a copy of the experiment that plays the witness in place of random ops and faults."""
        experiment = self.copy_experiment(directory)
        experiment.write_text(f"{experiment.read_text()}scenario: ../entries/{self.name}.txt\n")
        return experiment


def read_entries() -> list[Entry]:
    return [read_entry(file) for file in sorted(KNOWN_BUGS.glob("entries/*.json"))]


def read_entry(file: Path) -> Entry:
    data = json.loads(file.read_text())
    return Entry(
        name=file.stem,
        title=data["title"],
        source=data["source"],
        credit=data["credit"],
        experiment=data["experiment"],
        anomalies=data["anomalies"],
        faulty=read_variant("faulty", data | data["faulty"]),
        control=read_variant("control", data | data["control"]) if "control" in data else None,
        is_quick=data.get("quick", False),
        is_held_out=data.get("held-out", False),
    )


def read_variant(name: str, data: dict[str, Any]) -> Variant:
    def packages(source: str) -> list[str]:
        return [package.replace("$VERSION", data["version"]) for package in data.get(source, [])]

    directory = (KNOWN_BUGS / data["experiment"]).parent
    release = Release(
        directory=directory,
        title=directory.name,
        version=data["version"],
        language="",
        debian=packages("debian"),
        conda_forge=packages("conda-forge"),
        maven=packages("maven"),
        npm=packages("npm"),
        is_quick=False,
        loses_writes=False,
    )
    return Variant(name, release, data.get("cell"))
