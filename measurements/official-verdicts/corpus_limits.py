"""Judges the limits of a challenge on a results.edn of the plain Maelstrom, which leaves that to the solver."""

import operator
import re

from corpus_nodes import CannotRun

FIGURES = {
    "lost-count": r":lost-count ([\d.E]+)",
    "msgs-per-op": r":servers\s+\{[^}]*:msgs-per-op ([\d.E-]+)",
    "stable-latency.p50": r":stable-latencies\s+\{[^}]*,\s+0\.5 (\d+)",
    "stable-latency.max": r":stable-latencies\s+\{[^}]*,\s+1 (\d+)",
}
LIMIT = re.compile(r"([<=]) (\d+)(?: (ms|s))?")
COMPARISONS = {"<": operator.lt, "=": operator.eq}


def missed_limits(limits: dict[str, str], results: str) -> list[str]:
    """Returns the metrics that miss their limits, such as "< 400 ms", or that the results lack."""
    missed = []
    for metric, text in limits.items():
        limit = LIMIT.fullmatch(text)
        if metric not in FIGURES or not limit:
            raise CannotRun(f"{__file__} cannot judge the limit {metric} {text}. Add it there.")
        figure = re.search(FIGURES[metric], results)
        if not figure or not COMPARISONS[limit[1]](float(figure[1]), int(limit[2]) * (1000 if limit[3] == "s" else 1)):
            missed.append(metric)
    return missed
