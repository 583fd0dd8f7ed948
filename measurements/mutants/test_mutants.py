"""Tests the benchmark's statistics and its screening. MutantsBenchmarkIT runs this file."""

import math
import random
import tempfile
import unittest
from collections import Counter
from dataclasses import replace
from pathlib import Path
from typing import cast

from find_rates import Hunt, TrialsByMutant, append_hunt, interval, pair, rates, ratio, read_hunts, resample_starts, table_of_searches
from hunters import Hunter, Outcome
from mutant_targets import HALVES, HERE, TARGETS, Candidate, Mutant, read_candidates
from screening import UNSCREENED, screen

SEARCHES = [("a", "1"), ("b", "1")]


def hunt(search: str, seconds: float, mutant: int = 0, start: int = 0) -> Hunt:
    return Hunt(search, "1", str(mutant), start, budget_seconds=3, cpu_seconds=seconds, tests=1, failure="lost-element")


def last_row(trials: TrialsByMutant) -> list[str]:
    return table_of_searches(trials).splitlines()[-1].strip("| ").split(" | ")


class Statistics(unittest.TestCase):
    def test_a_miss_costs_the_budget_and_so_does_a_late_find(self) -> None:
        self.assertEqual([8], rates([(hunt("a", 1.5),), (hunt("a", 3.5),), (replace(hunt("a", 4), failure=""),)]))

    def test_only_complete_trials_of_the_same_builds_count_and_each_once(self) -> None:
        a, b = hunt("a", 1), hunt("b", 2)
        others = [hunt("a", 1, start=1), replace(hunt("b", 1, start=1), build="2"), hunt("b", 0.5)]
        self.assertEqual({"0": [(a, b)]}, pair([b, a, *others], SEARCHES))

    def test_luck_that_the_searches_share_does_not_widen_their_ratio(self) -> None:
        hunts = [hunt(name, cost * (1 + start), start=start) for name, cost in (("a", 0.5), ("b", 0.25)) for start in range(5)]
        self.assertEqual(["2.00 (2.00 to 2.00)", "no interval"], last_row(pair(hunts, SEARCHES))[-2:])
        self.assertEqual(last_row(pair(hunts, SEARCHES)), last_row(pair(hunts[::-1], SEARCHES)))

    def test_a_gain_on_one_mutant_says_nothing_about_other_mutants(self) -> None:
        hunts = [hunt(name, 1 if (name, i) == ("b", 0) else 2, i, start) for name in "ab" for i in range(3) for start in range(2)]
        self.assertEqual(["1.20 (1.20 to 1.20)", "1.00 to 2.00"], last_row(pair(hunts, SEARCHES))[-2:])

    def test_searches_without_finds_have_any_ratio(self) -> None:
        self.assertEqual((0, math.inf), interval([ratio(0, 0)] * 10 + [1.0] * 90))

    def test_the_interval_mostly_covers_the_true_rate(self) -> None:
        generator, covered = random.Random(7), 0
        for _ in range(150):
            trials = pair([hunt("a", generator.expovariate(0.5), i, start) for i in range(3) for start in range(10)], SEARCHES[:1])
            low, high = interval([rates(resample_starts(trials, generator))[0] for _ in range(120)])
            covered += low <= 30 <= high
        self.assertIn(covered, range(133, 149))

    def test_stored_hunts_are_read_back_and_a_damaged_line_is_named(self) -> None:
        with tempfile.NamedTemporaryFile() as temporary:
            file = Path(temporary.name)
            append_hunt(file, hunt("a:x=0,y=1", 1))
            self.assertEqual([hunt("a:x=0,y=1", 1)], read_hunts(file))
            file.write_text(file.read_text() + '{"search"')
            self.assertRaisesRegex(ValueError, ":2: found", read_hunts, file)


class FakeHunter:
    """A mutation lists the styles that find it, and "repeats" if its failure remains without it."""

    mutation = ""

    def hunt(self, mutant: Mutant, style: str, seed: int, seconds: float = 0, tests: int = 0, repeats: bool = False) -> Outcome:
        self.mutation = mutant.mutation or self.mutation
        return Outcome(1, 1, "lost-element" if ("repeats" if repeats else style) in self.mutation else "")


class Screening(unittest.TestCase):
    def test_only_hard_and_harmful_mutants_join_the_halves_in_turn(self) -> None:
        mutations = ["ordinary hunt", "random", "none", "hunt repeats", "hunt", "hunt random"]
        candidates = [Candidate(next(iter(TARGETS)), mutation, UNSCREENED) for mutation in mutations]
        list(screen(cast(Hunter, FakeHunter()), candidates[0].target, candidates, 5, 1))
        groups = ["easy", "development", "no-harm-seen", "fails-unmutated", "held-out", UNSCREENED]
        self.assertEqual(groups, [each.group for each in candidates])

    def test_each_half_has_fifteen_mutants_and_clusters(self) -> None:
        listed = read_candidates(HERE / "mutants.csv")
        for half in HALVES:
            nodes = Counter(TARGETS[each.target].nodes for each in listed if each.group == half)
            self.assertGreaterEqual(sum(nodes.values()), 15)
            self.assertEqual({1, 3}, set(nodes))


if __name__ == "__main__":
    unittest.main()
