"""Compares the engines' verdicts with those of the plain Maelstrom, and writes them as Markdown."""

import textwrap
from collections.abc import Iterable
from dataclasses import dataclass

from corpus_nodes import Node
from corpus_runs import ERROR, STRICTER, VALID, Outcome

ENGINE_TITLES = {"virtual": "Maelstrom in virtual time", "simulator": "simulator"}


@dataclass(frozen=True)
class Row:
    node: Node
    plain: list[Outcome]
    engines: dict[str, Outcome]

    @property
    def passes(self) -> int:
        return sum(outcome.verdict == VALID for outcome in self.plain)

    @property
    def has_plain_error(self) -> bool:
        return any(outcome.verdict == ERROR for outcome in self.plain)

    @property
    def is_mixed(self) -> bool:
        return not self.has_plain_error and 0 < self.passes < len(self.plain)

    def has_error(self, engine: str) -> bool:
        return self.has_plain_error or self.engines[engine].verdict == ERROR

    def is_compared(self, engine: str) -> bool:
        return not self.has_error(engine) and not self.is_mixed

    def disagrees(self, engine: str) -> bool:
        return self.is_compared(engine) and (self.engines[engine].verdict == VALID) != (self.passes > 0)

    def notice(self, engine: str) -> str | None:
        """What the engine says about the node's mistake if it passes the node, or about Maelstrom if it does not."""
        outcome = self.engines[engine]
        expected = self.node.named_by if outcome.verdict == VALID else STRICTER
        return expected if expected in outcome.notices else None

    def disagrees_silently(self, engine: str) -> bool:
        return self.disagrees(engine) and not self.notice(engine)

    def is_accused(self, engine: str) -> bool:
        return self.node.is_correct and self.engines[engine].verdict not in (VALID, ERROR)


def table(header: list[str], lines: Iterable[Iterable[object]]) -> str:
    head, *body = ["| " + " | ".join(map(str, cells)) + " |" for cells in [header, *lines]]
    return "\n".join([head, "|" + "---|" * len(header), *body])


def counts(rows: list[Row], engine: str) -> list[object]:
    compared = [row for row in rows if row.is_compared(engine)]
    return [f"{sum(not row.disagrees(engine) for row in compared)} of {len(compared)}",
            sum(row.disagrees(engine) and not row.disagrees_silently(engine) for row in rows),
            sum(row.is_mixed and not row.has_error(engine) for row in rows),
            f"{sum(row.is_accused(engine) for row in rows)} of {sum(row.node.is_correct for row in rows)}",
            sum(row.has_error(engine) for row in rows)]


def headline(rows: list[Row], engines: list[str]) -> str:
    sets = {name: [row for row in rows if row.node.set_name == name] for name in dict.fromkeys(row.node.set_name for row in rows)}
    plain = table(["set", "nodes", "always fail on plain Maelstrom", "always pass", "mixed", "errors"], (
        [name, len(own), sum(row.passes == 0 and not row.has_plain_error for row in own), sum(row.passes == len(row.plain) for row in own),
         sum(row.is_mixed for row in own), sum(row.has_plain_error for row in own)] for name, own in sets.items()))
    agreement = table(["engine", "set", "agree", "differ, and say so", "mixed", "correct nodes accused", "errors"],
                      ([ENGINE_TITLES[engine], name, *counts(own, engine)] for engine in engines for name, own in sets.items()))
    return f"{agreement}\n\n{plain}" if engines else plain


def verdict_cell(row: Row, engine: str) -> str:
    verdict, notice = row.engines[engine].verdict, row.notice(engine)
    if row.disagrees_silently(engine) or row.is_accused(engine):
        return f"**{verdict}**"
    return f"{verdict} (`{notice}`)" if notice else verdict


def cells(row: Row) -> list[str]:
    node = row.node
    verdicts = [verdict_cell(row, engine) for engine in row.engines]
    failures = ", ".join(sorted({outcome.verdict for outcome in row.plain} - {VALID}))
    plain = ERROR if row.has_plain_error else f"{row.passes} of {len(row.plain)}" + (f" ({failures})" if failures else "")
    return [f"`{node.name}`", node.language.name, node.workload, ("Correct. " if node.is_correct else "") + node.description, plain,
            *verdicts]


def page(rows: list[Row], engines: list[str], version: str, seed: int) -> str:
    def prose(text: str) -> str:
        return textwrap.fill(" ".join(text.split()), 120, break_on_hyphens=False)

    engine_method = f"""Each engine ran one test of each node, with {version}, `--seed {seed} --no-shrink`, and otherwise the
        defaults of an experiment, which include no search for races.""" if engines else ""
    return "\n\n".join([
        "# Official verdicts",
        prose("""A solver's ground truth is plain `maelstrom test`, on the real clock and without the patch of Glomers. This page
            shows whether Glomers gives the same verdict on small nodes that have one ordinary mistake, or are correct but unusual."""),
        headline(rows, engines),
        "## Method",
        prose(f"""`measurements/measure official-verdicts` wrote this page. The nodes and their options are in
            `measurements/official-verdicts`, and their descriptions are model-labelled. The engines are developed
            against the first set, and the second set was kept aside. The third consists of nodes that were aimed at weak spots,
            and the engines are developed against it too.
            {engine_method}"""),
        prose(f"""Plain Maelstrom is random, so its column counts the passes in {len(rows[0].plain)} tries. An engine agrees if it
            fails a node that always fails there, or passes one that always passes. Every verdict but `valid` is a failure. A node
            with mixed results may do either, and is counted separately. So is an error, which is a test that could not take place."""),
        prose("""An engine that differs says so if it passes the node with a warning that names its mistake, if it lists races between
            threads as not tested and the mistake is one, or if it fails the node and says that it is stricter than Maelstrom.
            The table has that after the verdict. A verdict in bold differs silently, or accuses a correct node."""),
        "## Nodes",
        table(["node", "language", "workload", "mistake or oddity", "passes on plain Maelstrom",
               *(ENGINE_TITLES[engine] for engine in engines)], map(cells, rows)),
    ]) + "\n"
