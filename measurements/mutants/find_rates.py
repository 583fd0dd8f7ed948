"""Stores the results of hunts, and turns them into finds per CPU minute with bootstrap intervals."""

import json
import math
import random
from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import asdict, dataclass
from pathlib import Path

RESAMPLES = 2000


@dataclass(frozen=True)
class Hunt:
    search: str
    build: str
    mutant: str
    start: int
    budget_seconds: float
    cpu_seconds: float
    tests: int
    failure: str

    @property
    def is_find(self) -> bool:
        """A hunt may overrun its budget, but gains nothing by that."""
        return bool(self.failure) and self.cpu_seconds <= self.budget_seconds

    @property
    def charged_seconds(self) -> float:
        return min(self.cpu_seconds, self.budget_seconds)


# The hunts of all searches for one mutant from one start. Resampling keeps them together.
Trial = tuple[Hunt, ...]
TrialsByMutant = dict[str, list[Trial]]


def append_hunt(file: Path, hunt: Hunt) -> None:
    with file.open("a") as out:
        out.write(json.dumps(asdict(hunt)) + "\n")


def read_hunts(file: Path) -> list[Hunt]:
    hunts = []
    for number, line in enumerate(file.read_text().splitlines(), 1):
        try:
            hunts.append(Hunt(**json.loads(line)))
        except (ValueError, TypeError) as e:
            raise ValueError(f"{file}:{number}: found {line[:40]!r}; expected the result of a hunt. Delete that line.") from e
    return hunts


def pair(hunts: list[Hunt], searches: list[tuple[str, str]]) -> TrialsByMutant:
    """Takes the name and the build of each search. A trial that one of them lacks is left out, and a repeated hunt counts once."""
    by_trial: dict[tuple[str, int], dict[tuple[str, str], Hunt]] = defaultdict(dict)
    for hunt in hunts:
        by_trial[hunt.mutant, hunt.start].setdefault((hunt.search, hunt.build), hunt)
    trials: TrialsByMutant = {}
    for (mutant, _), by_search in sorted(by_trial.items()):
        if all(search in by_search for search in searches):
            trials.setdefault(mutant, []).append(tuple(by_search[search] for search in searches))
    return trials


def rates(trials: Iterable[Trial]) -> list[float]:
    """The finds per CPU minute of each search."""
    return [60 * sum(hunt.is_find for hunt in hunts) / sum(hunt.charged_seconds for hunt in hunts) for hunts in zip(*trials)]


def resample_starts(trials: TrialsByMutant, generator: random.Random) -> list[Trial]:
    """Stands for other seeds. Drawing one start fewer corrects the bootstrap's variance, which is too small for few starts."""
    return [trial for starts in trials.values() for trial in generator.choices(starts, k=max(1, len(starts) - 1))]


def resample_mutants(trials: TrialsByMutant, generator: random.Random) -> list[Trial]:
    """Stands for other bugs of the same kinds."""
    return [trial for starts in generator.choices(list(trials.values()), k=max(1, len(trials) - 1)) for trial in starts]


def bootstrap(trials: TrialsByMutant, resample: Callable[[TrialsByMutant, random.Random], list[Trial]]) -> list[list[float]]:
    generator = random.Random(1)
    return [rates(resample(trials, generator)) for _ in range(RESAMPLES)]


def ratio(rate: float, reference: float) -> float:
    if reference:
        return rate / reference
    return math.inf if rate else math.nan


def interval(values: list[float]) -> tuple[float, float]:
    """The middle 95 % of the values. The ratio of two searches without finds could be anything, so it widens both ends."""
    tail = len(values) // 40
    low = sorted(0 if math.isnan(value) else value for value in values)[tail]
    high = sorted(math.inf if math.isnan(value) else value for value in values)[-1 - tail]
    return low, high


def markdown(header: list[str], rows: list[list[str]]) -> str:
    lines = ["| " + " | ".join(row) + " |" for row in [header, *rows]]
    return "\n".join([lines[0], "|" + "---|" * len(header), *lines[1:]])


def format_interval(values: list[float], digits: int) -> str:
    """Resampling cannot tell how rare finds are if there were none."""
    return " to ".join(f"{end:.{digits}f}" for end in interval(values)) if any(values) else "no interval"


def table_of_searches(trials: TrialsByMutant) -> str:
    """Compares each search with the first."""
    every = [trial for starts in trials.values() for trial in starts]
    measured = rates(every)
    over_starts = bootstrap(trials, resample_starts) if all(len(starts) > 1 for starts in trials.values()) else []
    over_mutants = bootstrap(trials, resample_mutants) if len(trials) > 1 else []
    rows = []
    for i, hunts in enumerate(zip(*every)):
        row = [hunts[0].search, hunts[0].build, str(sum(hunt.is_find for hunt in hunts))]
        row.append(f"{sum(hunt.charged_seconds for hunt in hunts):.0f}")
        row.append(f"{measured[i]:.1f} ({format_interval([each[i] for each in over_starts], 1)})")
        narrow, wide = (format_interval([ratio(each[i], each[0]) for each in samples], 2) for samples in (over_starts, over_mutants))
        rows.append(row + ([f"{ratio(measured[i], measured[0]):.2f} ({narrow})", wide] if i else ["", ""]))
    header = ["search", "build", f"finds of {len(every)}", "CPU seconds", "finds per CPU minute", "ratio to the first", "over mutants"]
    return markdown(header, rows)


def table_of_mutants(trials: TrialsByMutant) -> str:
    def describe(hunts: tuple[Hunt, ...]) -> str:
        return f"{sum(hunt.is_find for hunt in hunts)}/{len(hunts)} in {sum(hunt.charged_seconds for hunt in hunts):.1f} s"

    names = [hunt.search for hunt in next(iter(trials.values()))[0]]
    return markdown(["mutant", *names], [[mutant, *map(describe, zip(*starts))] for mutant, starts in trials.items()])
