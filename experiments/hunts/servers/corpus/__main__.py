"""Checks that real servers reproduce from a seed.

Runs the experiment of each system, with partitions and kills, under three conditions: on a quiet machine, beside busy
loops, and from another directory with other mounts. Exits with 0 if each system had one history and made progress, with
1 if one did not, and with 3 if all ran well except those whose packages are missing.
"""

import argparse
import os
import shutil
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
from conditions import CONDITIONS, establish  # noqa: E402
from systems import SERVERS, NotInstalled, System, read_systems  # noqa: E402
from trials import NoHistory, Trial, count_histories, find_problem, notices_loss, run_trial  # noqa: E402

FAILED, MISSING_PACKAGES = 1, 3
ROW = "{:<16} {:<11} {:<9} {:<9} {:>10} {:>10} {:>9}"


def parse_arguments(known: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="python3 experiments/hunts/servers/corpus", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("systems", nargs="*", metavar="SYSTEM", help=f"one of {', '.join(known)}. Default: all of them")
    parser.add_argument("--quick", action="store_true", help="run only the systems that CI runs")
    parser.add_argument("--conditions", default=",".join(CONDITIONS), metavar="NAMES", help="one run for each. Default: %(default)s")
    parser.add_argument("--busy-loops", type=int, default=2 * (os.cpu_count() or 1), metavar="N", help="default: two for each core")
    parser.add_argument("--seed", type=int, default=1, help="default: %(default)s")
    parser.add_argument("--install", action="store_true", help="only install the systems, and print the variables that they need")
    parser.add_argument("--control", action="store_true", help="only lose data on purpose, which each workload must notice")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the stores in this new directory, even if nothing fails")
    parser.add_argument("--glomers", default=find_glomers(), metavar="PATH", help="default: %(default)s")
    arguments = parser.parse_args()
    arguments.conditions = arguments.conditions.split(",")
    for kind, given, valid in ("system", arguments.systems, known), ("condition", arguments.conditions, list(CONDITIONS)):
        for name in given:
            if name not in valid:
                parser.error(f"there is no {kind} '{name}'. Choose from: {', '.join(valid)}")
    if arguments.keep and arguments.keep.exists():
        parser.error(f"--keep: {arguments.keep} already exists. Name a new directory")
    if not shutil.which(arguments.glomers):
        parser.error(f"found no program {arguments.glomers}. Give the path of Glomers with --glomers")
    return arguments


def find_glomers() -> str:
    """The launcher of the checkout or the installation that contains this file, or else the one in the PATH."""
    home = SERVERS.parents[2]
    return shutil.which(f"{home}/glomers") or shutil.which(f"{home}/bin/glomers") or "glomers"


def run_trials(system: System, arguments: argparse.Namespace, work: Path) -> list[Trial]:
    glomers = [os.path.abspath(shutil.which(arguments.glomers) or ""), "test", "--seed", str(arguments.seed)]
    trials = []
    for condition in arguments.conditions:
        with establish(condition, work, arguments.busy_loops) as setting:
            trials.append(run_trial(glomers, system, setting, work / "results" / condition))
    return trials


def print_row(system: System, trials: list[Trial]) -> None:
    verdicts = "/".join(sorted({trial.verdict for trial in trials}))
    successes = min(trial.history.successes for trial in trials)
    cpu_time = f"{sum(trial.cpu_seconds for trial in trials):.0f} s"
    cells = system.name, system.installed_version(), system.language, verdicts, successes, count_histories(trials), cpu_time
    print(ROW.format(*cells), flush=True)


def check(systems: list[System], arguments: argparse.Namespace, work: Path) -> list[str]:
    """Prints the table, and returns a description of each failure."""
    failures = []
    print(ROW.format("system", "version", "language", "verdict", "successes", "histories", "CPU time"), flush=True)
    for system in systems:
        try:
            trials = run_trials(system, arguments, work)
        except NoHistory as e:
            print(ROW.format(system.name, system.installed_version(), system.language, *"----"), flush=True)
            failures.append(f"{system.name}: {e}")
            continue
        print_row(system, trials)
        problem = find_problem(trials)
        if problem:
            failures.append(f"{system.name}: {problem}" + "".join(f"\n  {trial.store}" for trial in trials))
    return failures


def install(systems: list[System]) -> list[System]:
    """Returns the systems that are ready to run, and says what the others lack."""
    installed = []
    for system in systems:
        try:
            system.install()
            installed.append(system)
        except NotInstalled as e:
            print(f"{system.name} cannot run. {e}", file=sys.stderr)
    return installed


def main() -> int:
    corpus = read_systems()
    arguments = parse_arguments([system.name for system in corpus])
    chosen = [system for system in corpus if system.name in arguments.systems or (arguments.quick and system.is_quick)] or corpus
    installed = install(chosen)
    if arguments.install:
        for system in installed:
            for name, value in system.environment().items():
                print(f'export {name}="{value.replace(os.environ["PATH"], "$PATH")}"  # {system.name}')
    elif arguments.control:
        if not all([notices_loss(os.path.abspath(shutil.which(arguments.glomers) or ""), system) for system in installed]):
            return FAILED
    elif installed:
        work = arguments.keep.resolve() if arguments.keep else Path(tempfile.mkdtemp(prefix="glomers-corpus-"))
        work.mkdir(parents=True, exist_ok=True)
        work.chmod(0o755)  # some servers run as another user
        failures = check(installed, arguments, work)
        if failures:
            print("", *failures, sep="\n", file=sys.stderr)
            return FAILED
        if not arguments.keep:
            shutil.rmtree(work)
    return 0 if installed == chosen else MISSING_PACKAGES


if __name__ == "__main__":
    sys.exit(main())
