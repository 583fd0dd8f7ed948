"""Reads from a test's history whether the system made progress, and whether the faults struck."""

import hashlib
import re
from dataclasses import dataclass
from pathlib import Path

MIN_SUCCESSES = 10
SUCCESS = re.compile(r":type :ok,")
PARTITION = re.compile(r':f :start-partition, :value \[:isolated .*#\{"')  # some node has lost another
RESTART = re.compile(r":process :nemesis, :f :start, :value \{[^}]*:started")


@dataclass(frozen=True)
class History:
    digest: str
    successes: int
    successes_after_restart: int
    partitions: int

    def shortcoming(self) -> str | None:
        """A system that does nothing has one history too, so such a history proves nothing."""
        if self.successes < MIN_SUCCESSES:
            return f"Fewer than {MIN_SUCCESSES} operations succeeded."
        if self.partitions == 0:
            return "The network was never partitioned."
        if self.successes_after_restart == 0:
            return "No operation succeeded after a killed node had restarted."
        return None


def read_history(file: Path) -> History:
    text = file.read_text(errors="replace")
    first_restart = RESTART.search(text)
    return History(
        digest=hashlib.sha256(file.read_bytes()).hexdigest(),
        successes=len(SUCCESS.findall(text)),
        successes_after_restart=len(SUCCESS.findall(text, first_restart.end())) if first_restart else 0,
        partitions=len(PARTITION.findall(text)),
    )
