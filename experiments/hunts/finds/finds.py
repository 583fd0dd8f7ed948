#!/usr/bin/python3
"""Installs the systems in which Glomers has found bugs, and shows these bugs. See results/studies/finds/README.md.

The exit code of replay and reproduce is 0 if each bug has shown, and 1 if not. It is 3 if a system cannot be installed.
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[3]
sys.dont_write_bytecode = True
sys.path.insert(0, str(PROJECT / "experiments/hunts/servers/corpus"))
from hunted import FINDS, LIBRARIES, PAGES, BadFile, Find, HuntedSystem, read_hunted_system, read_hunted_systems  # noqa: E402
from overview import disagreements, overview  # noqa: E402
from systems import NotInstalled, debian_version  # noqa: E402

PASSED, FAILED, BAD_INPUT, COULD_NOT_RUN, INTERRUPTED = 0, 1, 2, 3, 130
# A history also depends on the machine's runtimes and paths, so a scenario may need another seed than its own.
OTHER_SEEDS = range(101, 105)


class Workplace:
    """The directory of a system, once its packages, function libraries and classes are there."""

    def __init__(self, system: HuntedSystem, glomers: Path) -> None:
        system.install()
        self.directory = system.directory
        self.environment = {"GLOMERS_RESULTS": str(PROJECT / "target/finds" / system.name)} | dict(os.environ) | system.environment()
        self.environment["PATH"] = f"{glomers.parent}:{self.environment['PATH']}"
        if not shutil.which("postgres"):  # Scenarios look for it in the PATH, where Debian does not put it.
            self.environment["PATH"] += "".join(f":{programs}" for programs in sorted(Path("/usr/lib/postgresql").glob("*/bin")))
        if system.npm:  # Unlike require, import ignores NODE_PATH.
            (self.directory / "node_modules").unlink(missing_ok=True)
            (self.directory / "node_modules").symlink_to(system.prefix / "node_modules")
        for sources, (language, file) in LIBRARIES.items():
            if any(self.directory.glob(sources)):
                (self.directory / file).write_text(self.prepare("glomers", "library", language))
        if java_files := sorted(file.name for file in self.directory.glob("*.java")):
            self.environment["CLASSPATH"] = f"classes:{system.prefix}/jars/*"
            self.prepare("javac", "-J-XX:TieredStopAtLevel=1", "-proc:none", "-d", "classes", *java_files)

    def prepare(self, *command: str) -> str:
        process = self.run(*command, stdout=subprocess.PIPE)
        if process.returncode != 0:
            raise BadFile(f"{command[0]} has failed in {self.directory}. Its output says why.")
        return process.stdout

    def run(self, *command: str, stdout: int | None = None) -> subprocess.CompletedProcess[str]:
        try:
            return subprocess.run(command, cwd=self.directory, env=self.environment, stdout=stdout, text=True)
        except OSError as error:
            raise NotInstalled(f"Cannot start {command[0]}: {error.strerror}.") from None


def replay(find: Find, workplace: Workplace) -> bool:
    attempts: list[list[str]] = [[], *(["--seed", str(seed)] for seed in OTHER_SEEDS)]
    for seed in attempts:
        process = workplace.run("glomers", "replay", find.scenario.name, "--format", "json", *seed, stdout=subprocess.PIPE)
        if process.returncode == COULD_NOT_RUN:
            raise NotInstalled(f"Glomers cannot run {find.scenario} on this machine. {process.stdout}")
        if process.returncode == BAD_INPUT or not process.stdout:  # Glomers has said why.
            break
        result = json.loads(process.stdout)
        explanations = [anomaly["explanation"] for anomaly in result["anomalies"]] or result["findings"]
        print(f"Seed {result['seed']}: {result['verdict']}", *explanations, f"History and logs: {result['store']}", sep="\n  ")
        kinds = [result["verdict"], *(anomaly["kind"] for anomaly in result["anomalies"])]
        if find.anomaly in kinds and find.error in "\n".join(explanations):
            return True
        if result["verdict"] == "unknown":  # The scenario itself is broken, which no seed will change.
            break
    return False


def reproduce(find: Find, workplace: Workplace) -> bool:
    return workplace.run("sh", "-c", find.without_glomers).returncode == 0


def show(names: list[str], attempt: Callable[[Find, Workplace], bool], glomers: Path, shard: slice) -> int:
    systems = [system for system in read_hunted_systems() if system.finds]
    finds = {find.name: (system, find) for system in systems[shard] for find in system.finds}
    for name in names:
        if name not in finds:
            raise BadFile(f"There is no find {name}. Choose from: {', '.join(finds)}")
    exit_code = PASSED
    for system, find in (finds[name] for name in names or finds):
        print(f"{system.title} {system.version}: {find.summary}", flush=True)
        if attempt is replay and find.replays_at and not names:
            print(f"{find.name} is left out, because it replays only with Glomers at the commit {find.replays_at}.\n", flush=True)
            continue
        try:
            has_shown = attempt(find, Workplace(system, glomers))
            print(f"{find.name}: the bug has {'shown' if has_shown else 'NOT shown'}.\n", flush=True)
            exit_code = exit_code if has_shown else FAILED
        except NotInstalled as error:
            print(f"{find.name} cannot run. {error}\n", file=sys.stderr)
            exit_code = exit_code or COULD_NOT_RUN
    return exit_code


def missing_debian_packages() -> list[str]:
    packages = {package for system in read_hunted_systems() if system.finds for package in system.debian}
    return sorted(package for package in packages if not debian_version(package))


def install_all() -> int:
    exit_code = PASSED
    for system in read_hunted_systems():
        try:
            if system.finds:
                system.install()
        except NotInstalled as error:
            print(f"{system.title} is not installed. {error}", file=sys.stderr)
            exit_code = COULD_NOT_RUN
    return exit_code


def run_in(name: str, command: list[str], glomers: Path) -> int:
    file = FINDS / name / "system.json"
    if not (file.exists() and file.with_name("experiment.yaml").exists()):
        names = [experiment.parent.name for experiment in sorted(FINDS.glob("*/experiment.yaml"))]
        raise BadFile(f"{file.parent} lacks a system.json or an experiment.yaml. Choose from: {', '.join(names)}")
    return Workplace(read_hunted_system(file), glomers).run(*command).returncode


def parse_shard(text: str) -> slice:
    match = re.fullmatch(r"([0-9]+)/([0-9]+)", text)
    if not match or not 1 <= int(match[1]) <= int(match[2]):
        raise argparse.ArgumentTypeError(f"found {text}; expected a shard and the number of shards, such as 1/2")
    return slice(int(match[1]) - 1, None, int(match[2]))


def create_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--glomers", type=Path, default=PROJECT / "glomers", metavar="PATH", help="default: that of this checkout")
    add = parser.add_subparsers(dest="action", required=True).add_parser
    for action, text in ("replay", "replay the scenarios of finds"), ("reproduce", "show finds without Glomers, on the real clock"):
        each = add(action, help=text)
        each.add_argument("finds", nargs="*", metavar="FIND", help="default: all")
        each.add_argument("--shard", type=parse_shard, default="1/1", metavar="I/N", help="take only every Nth system, from the Ith")
    hunt = add("hunt", help="hunt in a system; further arguments go to glomers hunt")
    execute = add("exec", help="run a command, such as glomers shrink, in a system's directory and with its packages")
    for each in hunt, execute:
        each.add_argument("system", metavar="SYSTEM")
    hunt.add_argument("options", nargs=argparse.REMAINDER)
    execute.add_argument("program")
    execute.add_argument("options", nargs=argparse.REMAINDER)
    add("debian-packages", help="list the Debian packages that the finds need and this machine lacks")
    add("install", help="download all other packages now, instead of at each system's first replay")
    add("table", help="write the table in results/studies/finds/README.md")
    add("check", help="check that the directories, the pages and the table agree")
    return parser


def perform(arguments: argparse.Namespace) -> int:
    glomers = arguments.glomers.absolute()
    match arguments.action:
        case "replay":
            return show(arguments.finds, replay, glomers, arguments.shard)
        case "reproduce":
            return show(arguments.finds, reproduce, glomers, arguments.shard)
        case "hunt":
            return run_in(arguments.system, ["glomers", "hunt", "experiment.yaml", *arguments.options], glomers)
        case "exec":
            return run_in(arguments.system, [arguments.program, *arguments.options], glomers)
        case "debian-packages":
            for package in missing_debian_packages():
                print(package)
            return PASSED
        case "install":
            return install_all()
        case "table":
            (PAGES / "README.md").write_text(overview(read_hunted_systems()))
            return PASSED
        case _:
            problems = disagreements(read_hunted_systems())
            print("\n".join(problems) or "The directories, the pages and the table agree.")
            return FAILED if problems else PASSED


def main() -> int:
    parser = create_parser()
    arguments = parser.parse_args()
    if arguments.glomers.name != "glomers" or not arguments.glomers.is_file():
        parser.error(f"found no launcher called glomers at {arguments.glomers}. Give its path with --glomers")
    try:
        return perform(arguments)
    except (BadFile, NotInstalled) as error:
        print(error, file=sys.stderr)
        return BAD_INPUT if isinstance(error, BadFile) else COULD_NOT_RUN
    except KeyboardInterrupt:
        return INTERRUPTED


if __name__ == "__main__":
    sys.exit(main())
