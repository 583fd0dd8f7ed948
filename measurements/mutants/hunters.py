"""Runs the hunts of one search in one JVM, on the jar and the tracer of that search's build."""

import hashlib
import json
import os
import shutil
import subprocess
import tempfile
import zipfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from mutant_targets import HERE, PROJECT, TARGETS, WORK, Mutant

PACKAGES = "libsqlite3-dev libleveldb-dev librocksdb-dev liblmdb-dev libdb5.3-dev redis-server"
MAX_TESTS = 999
UNLIMITED_SECONDS = 600
# The optimizing compiler would work for minutes, and charge that to whichever hunts come first.
JVM_OPTIONS = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmn128m", "-XX:-UsePerfData"]


class CannotRun(Exception):
    """The message says what is missing or has failed."""


def run(*command: str | Path, advice: str = "") -> None:
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if done.returncode:
        raise CannotRun(f"{command[0]} has failed:\n{done.stdout}{advice}")


def java_tool(name: str) -> str:
    return f"{os.environ['JAVA_HOME']}/bin/{name}" if os.environ.get("JAVA_HOME") else name


def build_nodes(targets: Iterable[str]) -> None:
    shutil.copytree(HERE / "nodes", WORK / "nodes", dirs_exist_ok=True)
    advice = f"On Debian, the targets need: apt-get install {PACKAGES}"
    for program in sorted({TARGETS[target].program for target in targets}):
        if program != "redis-server":
            run("make", "-C", WORK / "nodes", program, advice=advice)
        elif not shutil.which(program):
            raise CannotRun(f"found no {program}. {advice}")


class Search:
    """A search as the command line names it: [random@]BUILD[:WEIGHTS]."""

    def __init__(self, name: str) -> None:
        self.name = name
        text = "random@this" if name == "random" else name
        self.style = "random" if text.startswith("random@") else "hunt"
        checkout, _, self.weights = text.removeprefix("random@").partition(":")
        self.checkout = PROJECT if checkout == "this" else Path(checkout).resolve()
        self.jar, tracer = self.checkout / "runner/target/glomers.jar", self.checkout / "tracer/build/virtual-time"
        if not self.jar.exists() or not tracer.exists():
            raise CannotRun(f"found no build in {self.checkout}; expected this, random, or a checkout after ./mvnw -DskipTests package")
        if self.weights and not zipfile.Path(self.jar, "dev/glomers/bench/nemesis/Tuning.class").exists():
            raise CannotRun(f"found the weights {self.weights}, which the build in {self.checkout} would ignore; expected a later build")
        # Stored hunts count only for the build that has run them.
        self.build = hashlib.sha256(self.jar.read_bytes() + tracer.read_bytes()).hexdigest()[:8]

    def tools(self) -> Path:
        """Returns a directory with the mutating tracer and the class Hunter for this build."""
        sources = (HERE / "Hunter.java").read_bytes() + (PROJECT / "tracer/test/mutations/mutations.c").read_bytes()
        directory = WORK / f"tools-{self.build}-{hashlib.sha256(sources).hexdigest()[:8]}"
        if not (directory / "Hunter.class").exists():
            directory.mkdir(parents=True, exist_ok=True)
            run(PROJECT / "tracer/test/mutations/link", self.checkout / "tracer", directory / "virtual-time")
            run(java_tool("javac"), "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", self.jar, "-d", directory, HERE / "Hunter.java")
        return directory


@dataclass(frozen=True)
class Outcome:
    cpu_seconds: float
    tests: int
    failure: str  # the signature of the last test's failure, or empty


@dataclass(frozen=True)
class Hunter:
    jvm: subprocess.Popen[str]
    directory: Path  # of this JVM's tracer

    def hunt(
        self, mutant: Mutant, style: str, seed: int, seconds: float = UNLIMITED_SECONDS, tests: int = MAX_TESTS, repeats: bool = False
    ) -> Outcome:
        """The style is "hunt", "random" for the baseline, "ordinary" for the experiment as it is, or "probe". See Hunter.java."""
        assert self.jvm.stdin and self.jvm.stdout
        experiment = self.directory / f"experiments/{mutant.target}-{style}.yaml"
        experiment.write_text(json.dumps(TARGETS[mutant.target].experiment(style)))
        (self.directory / "mutation").write_text(mutant.mutation)
        method = "swarm" if style == "hunt" else "seeds"
        print(experiment, method, seed, tests, round(1000 * seconds), repeats, sep="\t", file=self.jvm.stdin, flush=True)
        response = self.jvm.stdout.readline()
        if not response:
            raise CannotRun(f"the JVM has ended during a hunt for {mutant}. Its log ends with:\n{self.log()[-3000:]}")
        cpu_ms, finished_tests, failure = response.rstrip("\n").split("\t")
        return Outcome(int(cpu_ms) / 1000, int(finished_tests), failure)

    def log(self) -> str:
        """The JVM's errors, and the explanation of each failure."""
        return (self.directory / "log").read_text()


@contextmanager
def start_hunter(search: Search) -> Iterator[Hunter]:
    tools = search.tools()
    with tempfile.TemporaryDirectory(dir=WORK) as directory, open(f"{directory}/log", "w") as log:
        os.mkdir(f"{directory}/experiments")
        properties = [f"-Dglomers.tracer={shutil.copy(tools / 'virtual-time', directory)}"]
        properties += [f"-Dglomers.search={search.weights}"] if search.weights else []
        command = [java_tool("java"), *JVM_OPTIONS, *properties, "-cp", f"{search.jar}:{tools}", "Hunter"]
        with subprocess.Popen(command, cwd=WORK, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True) as jvm:
            try:
                yield Hunter(jvm, Path(directory))
            finally:
                jvm.terminate()
                jvm.wait()
