"""Reads a set of small nodes, and builds them."""

import hashlib
import json
import re
import shlex
import shutil
import subprocess
import tomllib
from dataclasses import dataclass
from pathlib import Path

CORPUS = Path(__file__).resolve().parent
BUILD_TIMEOUT_SECONDS = 300
FIRST_COMMENT = re.compile(r'(?:#!.*\n)?(?:"""|// |# )(Mistake|Oddity): (.+?)(?:""")?\n')


class CannotRun(Exception):
    """The message says why a node or a tool cannot run. This is never a verdict on the node."""


@dataclass(frozen=True)
class Language:
    name: str
    tools: tuple[str, ...]


LANGUAGES = {
    ".c": Language("C", ("cc",)),
    ".go": Language("Go", ("go",)),
    ".java": Language("Java", ("javac", "java")),
    ".js": Language("JavaScript", ("node",)),
    ".pl": Language("Perl", ("perl",)),
    ".py": Language("Python", ("python3",)),
    ".rb": Language("Ruby", ("ruby",)),
}


@dataclass(frozen=True)
class PlainTest:
    """The arguments of `maelstrom test`, and the limits that its results must meet."""

    workload: str
    options: dict[str, int | str]
    limits: dict[str, str]


@dataclass(frozen=True)
class Node:
    source: Path
    workload: str
    options: dict[str, int | str]
    is_correct: bool
    description: str
    may_differ: bool

    @property
    def name(self) -> str:
        return self.source.name

    @property
    def language(self) -> Language:
        return LANGUAGES[self.source.suffix]

    @property
    def plain_tests(self) -> list[PlainTest]:
        return [PlainTest(self.workload, self.options, {})]

    @property
    def columns(self) -> dict[str, str]:
        return {"node": self.name, "language": self.language.name, "workload": self.workload,
                "description": ("Correct. " if self.is_correct else "") + self.description}

    @property
    def fingerprint(self) -> str:
        """Changes with the node's source, its workload and its options."""
        content = json.dumps([self.source.read_text(), self.workload, self.options], sort_keys=True)
        return hashlib.sha256(content.encode()).hexdigest()


def read_nodes(set_name: str) -> list[Node]:
    manifest = CORPUS / set_name / "manifest.toml"
    entries = tomllib.loads(manifest.read_text())
    files = {file.name for file in manifest.parent.iterdir() if file.suffix in LANGUAGES}
    if unmatched := files ^ entries.keys():
        raise CannotRun(f"{manifest} must have one table for each node beside it, but differs in {', '.join(sorted(unmatched))}.")
    nodes = []
    for file, entry in entries.items():
        source = manifest.with_name(file)
        comment = FIRST_COMMENT.match(source.read_text())
        if not comment:
            raise CannotRun(f"The first comment of {source} must begin with 'Mistake: ' or 'Oddity: '.")
        nodes.append(Node(source, entry["workload"], entry["options"], comment[1] == "Oddity", comment[2], "may-differ" in entry))
    return nodes


def require(*tools: str) -> None:
    if missing := [tool for tool in tools if not shutil.which(tool)]:
        raise CannotRun(f"Install {' and '.join(missing)}, which the PATH lacks.")


def build(node: Node, directory: Path) -> Path:
    """Returns the node's executable in the directory, and builds it unless it is current."""
    require(*node.language.tools)
    source, executable, stamp = directory / node.source.name, directory / "node", directory / "fingerprint"
    if stamp.exists() and stamp.read_text() == node.fingerprint:
        return executable
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    shutil.copyfile(node.source, source)
    match source.suffix:
        case ".c":
            run_compiler(directory, "cc", "-O2", "-g", "-pthread", "-o", executable.name, source.name)
        case ".go":
            run_compiler(directory, "go", "build", "-o", executable.name, source.name)
        case ".java":
            run_compiler(directory, "javac", source.name)
            executable.write_text(f"#!/bin/sh\nexec java -cp {shlex.quote(str(directory))} {source.stem}\n")
        case _:
            source.rename(executable)
    executable.chmod(0o755)
    stamp.write_text(node.fingerprint)
    return executable


def run_compiler(directory: Path, *command: str) -> None:
    try:
        compiler = subprocess.run(command, cwd=directory, capture_output=True, text=True, timeout=BUILD_TIMEOUT_SECONDS)
    except subprocess.TimeoutExpired as timeout:
        raise CannotRun(f"`{shlex.join(command)}` took more than {BUILD_TIMEOUT_SECONDS} s.") from timeout
    if compiler.returncode != 0:
        raise CannotRun(f"`{shlex.join(command)}` failed in {directory}:\n{compiler.stderr}")
