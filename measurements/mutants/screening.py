"""Lists the mutations of a target, and keeps those that are hard and harmful."""

from collections.abc import Iterator
from dataclasses import replace

from hunters import CannotRun, Hunter
from mutant_targets import HALVES, TARGETS, Candidate, Mutant

UNSCREENED = "unscreened"
# No comparison uses the seeds of this start.
SCREENING_START = 999
ORDINARY_TESTS = 3
LISTING_TESTS = 2
# A store is created before this virtual time, and no fault can interrupt that.
INSTALLED_NANOS = 100_000_000
# Both searches get the same chance to show that a mutant is harmful. The probe adds mutants that both miss.
SEARCHES = ("random", "hunt")
STYLES = (*SEARCHES, "probe")


def list_candidates(hunter: Hunter, target: str) -> list[Candidate]:
    """Runs the target as it is, and returns a candidate for each site that it has reached, in an arbitrary but fixed order."""
    original, sites = Mutant(target), hunter.directory / "sites"
    sites.write_text("")
    for style in SEARCHES:
        if hunter.hunt(original, style, original.first_seed(SCREENING_START), tests=LISTING_TESTS).failure:
            raise CannotRun(f"{target} fails without a mutation: {hunter.log().splitlines()[-1]}")
    calls = [line.split(" ", 1) for line in sites.read_text().splitlines()]
    sites.unlink()
    reached = {site for nanos, site in calls if int(nanos) > INSTALLED_NANOS and not site.startswith(TARGETS[target].skipped)}
    mutations = [*reached, *TARGETS[target].written_mutations()]
    return sorted((Candidate(target, mutation, UNSCREENED) for mutation in mutations), key=lambda each: each.mutant.checksum())


def choose_half(mutant: Mutant, candidates: list[Candidate]) -> str:
    """The mutants of a target go to the halves in turn. The target's place in the table decides which half begins."""
    earlier = sum(each.target == mutant.target and each.group in HALVES for each in candidates)
    return HALVES[(list(TARGETS).index(mutant.target) + earlier) % 2]


def classify(hunter: Hunter, candidate: Candidate, half: str, seconds: float) -> Candidate:
    mutant = candidate.mutant
    first_seed = mutant.first_seed(SCREENING_START)
    if hunter.hunt(mutant, "ordinary", first_seed, tests=ORDINARY_TESTS).failure:
        return replace(candidate, group="easy")
    for style in STYLES:
        outcome = hunter.hunt(mutant, style, first_seed, seconds)
        if outcome.failure:
            seed = first_seed + outcome.tests - 1
            control = hunter.hunt(Mutant(mutant.target), style, seed, tests=1, repeats=True)
            group = "fails-unmutated" if control.failure else half
            return replace(candidate, group=group, found_by=style, seed=str(seed), failure=outcome.failure)
    return replace(candidate, group="no-harm-seen")


def screen(hunter: Hunter, target: str, candidates: list[Candidate], count: int, seconds: float) -> Iterator[Candidate]:
    """Screens the next candidates of a target. It yields each one after it has updated the list."""
    if not any(each.target == target for each in candidates):
        candidates += list_candidates(hunter, target)
    for candidate in [each for each in candidates if each.target == target and each.group == UNSCREENED][:count]:
        screened = classify(hunter, candidate, choose_half(candidate.mutant, candidates), seconds)
        candidates[candidates.index(candidate)] = screened
        yield screened
