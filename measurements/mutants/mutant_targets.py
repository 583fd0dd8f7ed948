"""The systems into which bugs are planted, their experiments, and the list of their mutants."""

import csv
import re
import zlib
from dataclasses import astuple, dataclass, fields
from pathlib import Path

HERE = Path(__file__).resolve().parent
PROJECT = HERE.parents[1]
WORK = PROJECT / "target/mutants"
HALVES = ("development", "held-out")

# The options of experiments/hunts/known-bugs/redis/redis-durability.yaml, which is how a user might write a first test.
ORDINARY_OPTIONS = {"concurrency": 10, "rate": 10, "time-limit": 10, "nemesis-interval": 2}
# A client whose request is lost waits for five seconds, so frequent faults need many clients.
BASELINE_OPTIONS = {"concurrency": 100, "rate": 40, "time-limit": 5}


@dataclass(frozen=True)
class Target:
    command: str  # a program of nodes/Makefile with its argument, or redis-server
    file_system: str  # the weakest model that the system supports
    nodes: int = 1
    baseline_interval: float = 0.1  # the mean time between the baseline's faults, in seconds
    skipped: tuple[str, ...] = ()  # calls that are not worth screening: on files without data, and on directories of ext4

    @property
    def program(self) -> str:
        return self.command.split()[0]

    def written_mutations(self) -> list[str]:
        """The mistakes that the program's own source offers."""
        source = HERE / f"nodes/{self.program}.c"
        return sorted(set(re.findall(r'has_bug\("(.+?)"\)', source.read_text()))) if source.exists() else []

    def experiment(self, style: str) -> dict[str, object]:
        options: dict[str, object] = {**ORDINARY_OPTIONS, "file-system": self.file_system}
        if style in ("random", "probe"):
            options |= {**BASELINE_OPTIONS, "nemesis-interval": self.baseline_interval}
        faults = ["kill", "pause", "power-failure", *(["partition"] if self.nodes > 1 else [])]
        requests: dict[str, dict[str, object]] = {
            "add": {"weight": 20, "value": "$unique"},
            "maintain": {},
            "read": {"at-end": "only", "read-only": True},
        }
        if style == "probe":
            # This is no search, since it knows the kind of bug. The next write often repairs the damage, so writes are few.
            faults = ["power-failure"]
            options |= {"rate": 25, "nemesis-interval": 0.1}
            requests["add"]["weight"] = 3
        system: dict[str, object]
        if self.program == "redis-server":
            for name, command in ("add", "SADD set $value"), ("maintain", "BGREWRITEAOF"), ("read", "SMEMBERS set"):
                requests[name] |= {"redis": "db", "command": command.split()}
            service = {"command": ["sh", "-c", f"exec {self.command}"], "ready": 6379}
            system = {"services": {"db": service}, "faults": dict.fromkeys(faults, "db")}
        else:
            requests["add"]["send"] = {"type": "add", "element": "$value"}
            requests["maintain"]["send"] = {"type": "maintain"}
            requests["read"] |= {"send": {"type": "read"}, "reply": {"value": ["int"]}}
            options |= {"node-count": self.nodes, "nemesis": ",".join(faults)}
            system = {"node": {"command": [str(WORK / "nodes" / self.program), *self.command.split()[1:]]}}
        if self.program == "raft":
            del requests["maintain"]
        workload = {"requests": requests, "check": "set-full"}
        return {"question": "Does the system keep what it has acknowledged?", "workload": workload, "options": options, **system}


TARGETS = {
    "sqlite-wal": Target("sqlite wal", "posix"),
    "sqlite-delete": Target("sqlite delete", "posix"),
    "leveldb": Target("leveldb", "ext4", skipped=("sync:data", "rename:LOG")),
    "rocksdb": Target("rocksdb", "ext4", skipped=("sync:data", "sync:OPTIONS")),
    "lmdb": Target("lmdb", "posix"),
    "berkeleydb": Target("berkeleydb", "ext4"),
    "redis": Target(
        "redis-server --dir $STORAGE --protected-mode no --appendonly yes --appendfsync always", "ext4", skipped=("sync:appendonlydir",)
    ),
    # A cluster makes no progress unless several nodes are up, and Raft also needs time for an election.
    "sqlite-ring": Target("sqlite wal", "posix", nodes=3, baseline_interval=0.2),
    "lmdb-ring": Target("lmdb", "posix", nodes=3, baseline_interval=0.2),
    "raft": Target("raft", "posix", nodes=3, baseline_interval=0.5),
}


@dataclass(frozen=True)
class Mutant:
    target: str
    mutation: str = ""  # empty for the target as it is

    def __str__(self) -> str:
        return f"{self.target} {self.mutation or 'unmutated'}"

    def checksum(self) -> int:
        return zlib.crc32(str(self).encode())

    def first_seed(self, start: int) -> int:
        """Mutants do not share seeds, or they would be lucky together. The seed ends in 001, like that of a user's hunt."""
        return (self.checksum() % 1000 * 1000 + start) * 1000 + 1


@dataclass(frozen=True)
class Candidate:
    """A row of mutants.csv: a mutation, and what screening has found out about it."""

    target: str
    mutation: str
    group: str  # one of HALVES, or why the candidate is in neither
    found_by: str = ""  # This search had a failing test,
    seed: str = ""  # with this seed
    failure: str = ""  # and this signature.

    @property
    def mutant(self) -> Mutant:
        return Mutant(self.target, self.mutation)


def read_candidates(file: Path) -> list[Candidate]:
    return [Candidate(**row) for row in csv.DictReader(file.read_text().splitlines())]


def write_candidates(file: Path, candidates: list[Candidate]) -> None:
    with file.open("w") as out:
        csv.writer(out, lineterminator="\n").writerows([[field.name for field in fields(Candidate)], *map(astuple, candidates)])
