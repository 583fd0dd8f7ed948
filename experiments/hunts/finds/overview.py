"""The generated parts of results/studies/finds/README.md, and the check that they agree with the directories and the pages."""

import re
from collections.abc import Callable

from hunted import FINDS, HARMS, PAGES, Find, HuntedSystem


def table(header: str, rows: list[list[str]]) -> str:
    return header + "".join(f"| {' | '.join(cells)} |\n" for cells in rows)


def row_of_find(system: HuntedSystem, find: Find) -> list[str]:
    origin = "a hunt" if find.is_shown_by_hunt else "the source"
    return [f"{system.title} {system.version}", f"[{find.summary}]({find.page.name})", find.harm, origin]


def table_of_finds(systems: list[HuntedSystem], belongs: Callable[[Find], bool] = lambda _: True) -> str:
    finds = [(system, find) for system in systems for find in system.counted_finds if belongs(find)]
    shortest_first = sorted(finds, key=lambda each: each[1].count_events())
    rows = [row_of_find(system, find) for harm in HARMS for system, find in shortest_first if find.harm == harm]
    return table("| system | bug | harm | found by |\n|---|---|---|---|\n", rows)


def table_of_doubts(systems: list[HuntedSystem]) -> str:
    rows = [[*row_of_find(system, find)[:2], find.doubt] for system in systems for find in system.finds if find.doubt]
    return table("| system | behaviour | doubt |\n|---|---|---|\n", rows)


def name_with_links(system: HuntedSystem) -> str:
    has_notes = (system.directory / "README.md").exists()
    notes = f" ([notes](../../../experiments/hunts/finds/{system.name}/README.md))" if has_notes else ""
    return f"[{system.title}]({system.promise}){notes}"


def effort_and_bugs(system: HuntedSystem) -> list[str]:
    return [str(system.lines_of_experiment() or "-"), str(len(system.counted_finds))]


def table_of_systems(systems: list[HuntedSystem]) -> str:
    rows = [[name_with_links(system), system.version, system.faults, *effort_and_bugs(system)]
            for system in systems if system.faults and not system.actions]
    return table("| system | version | faults | lines | bugs |\n|---|---|---|--:|--:|\n", rows)


def table_of_clusters(systems: list[HuntedSystem]) -> str:
    rows = [[name_with_links(system), system.version, system.faults, system.actions, *effort_and_bugs(system)]
            for system in systems if system.actions]
    return table("| cluster | version | faults | operator's actions | lines | bugs |\n|---|---|---|---|--:|--:|\n", rows)


def overview(systems: list[HuntedSystem]) -> str:
    """Returns the text of results/studies/finds/README.md with the current tables and lists."""
    widely_used = [system for system in systems if system.is_widely_used]
    others = [system for system in systems if not system.is_widely_used]
    parts = {
        "cluster-finds": table_of_finds(widely_used, lambda find: find.needs_cluster_and_fault),
        "finds": table_of_finds(widely_used, lambda find: not find.needs_cluster_and_fault),
        "doubts": table_of_doubts(systems),
        "other-finds": table_of_finds(others),
        "clusters": table_of_clusters(systems),
        "systems": table_of_systems(widely_used),
        "other-systems": table_of_systems(others),
        "known": "".join(f"- **{system.title}.** {bug}\n" for system in systems for bug in system.known),
    }
    text = (PAGES / "README.md").read_text()
    for name, part in parts.items():
        start, end = f"<!-- generated: {name} -->\n", "<!-- /generated -->\n"
        before, _, rest = text.partition(start)
        text = before + start + part + end + rest.partition(end)[2]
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
        problems.append("The table is out of date. Run: experiments/hunts/finds/finds.py table")
    return problems
