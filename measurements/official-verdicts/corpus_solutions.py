"""Reads a list of public solutions that are already built, and gives each challenge its official tests."""

import csv
import hashlib
import json
import os
from dataclasses import dataclass
from pathlib import Path

from corpus_nodes import CannotRun, PlainTest

CHALLENGES = Path(__file__).resolve().parents[2] / "experiments/gossip-glomers.yaml"
COLUMNS = ["repository", "commit", "language", "challenge", "program"]
# These cases are our own. Glomers runs the second one as a part of challenge 4.
UNOFFICIAL_CASES = ("3de-partitioned", "4-g-counter-stale-reads")


@dataclass(frozen=True)
class Solution:
    """One repository's program for one challenge."""

    repository: str
    commit: str
    language: str
    challenge: str
    program: Path
    plain_tests: list[PlainTest]

    @property
    def name(self) -> str:
        return f"{self.repository}/{self.challenge}"

    @property
    def columns(self) -> dict[str, str]:
        return {"repository": self.repository, "commit": self.commit, "language": self.language, "challenge": self.challenge}

    @property
    def fingerprint(self) -> str:
        return hashlib.sha256(self.program.read_bytes() + json.dumps([self.commit, repr(self.plain_tests)]).encode()).hexdigest()


def official_tests() -> dict[str, list[PlainTest]]:
    """Returns the tests of each challenge, by a name such as 3c."""
    try:
        import yaml  # type: ignore
    except ImportError:
        raise CannotRun("Install PyYAML, which is python3-yaml on Debian.") from None
    experiment = yaml.safe_load(CHALLENGES.read_text())
    tests: dict[str, list[PlainTest]] = {}
    for case in experiment["cases"]:
        if case["name"] not in UNOFFICIAL_CASES:
            test = PlainTest(case.get("workload", experiment["workload"]), case["options"], case.get("expectations", {}))
            tests.setdefault(case["name"].partition("-")[0], []).append(test)
    return tests


def read_solutions(manifest: Path) -> list[Solution]:
    tests = official_tests()
    solutions: dict[str, Solution] = {}
    rows = csv.DictReader(manifest.read_text().splitlines())
    for row in rows:
        place = f"{manifest}:{rows.line_num}"
        if lacking := [column for column in COLUMNS if not row.get(column)]:
            raise CannotRun(f"{place} lacks {', '.join(lacking)}. The columns are {','.join(COLUMNS)}.")
        if row["challenge"] not in tests:
            raise CannotRun(f"{place} has the challenge {row['challenge']}; expected one of {', '.join(tests)}.")
        program = manifest.resolve().parent / row["program"]
        if not (program.is_file() and os.access(program, os.X_OK)):
            raise CannotRun(f"{place} names {program}, which is not an executable file. Build the solution first.")
        solution = Solution(row["repository"], row["commit"], row["language"], row["challenge"], program, tests[row["challenge"]])
        if solutions.setdefault(solution.name, solution) is not solution:
            raise CannotRun(f"{place} repeats {solution.name}. Keep one program for each challenge of a repository.")
    return list(solutions.values())
