"""The systems of the corpus, as their files system.json describe them, and the installation of their packages."""

import json
import os
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

SERVERS = Path(__file__).resolve().parent.parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "glomers" / "servers"
CONDA_CLIENTS = ("micromamba", "mamba", "conda")


class NotInstalled(Exception):
    """A package is missing. The message says how to install it."""


@dataclass(frozen=True)
class System:
    directory: Path
    title: str
    version: str
    language: str
    debian: list[str]  # the first package has the server, unless the server comes from another source
    conda_forge: list[str]
    maven: list[str]
    npm: list[str]
    is_quick: bool
    loses_writes: bool  # whether these faults are known to make the system lose writes, so that a test may be invalid

    @property
    def name(self) -> str:
        return self.directory.name

    @property
    def prefix(self) -> Path:
        """The directory of the packages from conda-forge, Maven Central and npm."""
        return CACHE / f"{self.name}-{self.version}"

    def environment(self) -> dict[str, str]:
        """The variables with which the experiment finds these packages."""
        variables = {}
        if self.conda_forge:
            variables["PATH"] = f"{self.prefix}/bin:{os.environ['PATH']}"
        if self.maven:
            variables["CLASSPATH"] = f"{self.prefix}/jars/*"
        if self.npm:
            variables["NODE_PATH"] = f"{self.prefix}/node_modules"
        return variables

    def installed_version(self) -> str:
        """Other releases of Debian have other versions, whereas the other sources have the one that we ask for."""
        if self.conda_forge or self.maven or self.npm:
            return self.version
        version = debian_version(self.debian[0]) or "unknown"
        return version.split(":")[-1].split("-")[0].split("+")[0]  # without the epoch and Debian's revision

    def install(self) -> None:
        """Downloads what is missing in the cache. Debian's packages need root, so they are only named."""
        if shutil.which("dpkg-query"):  # elsewhere, the test itself reports a missing program
            missing = [package for package in self.debian if not debian_version(package)]
            if missing:
                raise NotInstalled("Install its packages with: sudo apt-get install " + " ".join(missing))
        if self.conda_forge and not (self.prefix / "bin").exists():
            install_from_conda_forge(self.conda_forge, self.prefix)
        if self.maven and not (self.prefix / "jars").exists():
            install_from_maven_central(self.maven, self.prefix)
        if self.npm and not (self.prefix / "node_modules").exists():
            install_from_npm(self.npm, self.prefix)


def read_systems() -> list[System]:
    return [read_system(file) for file in sorted(SERVERS.glob("*/system.json"))]


def read_system(file: Path) -> System:
    data = json.loads(file.read_text())

    def packages(source: str) -> list[str]:
        return [package.replace("$VERSION", data["version"]) for package in data.get(source, [])]

    return System(
        directory=file.parent,
        title=data["title"],
        version=data["version"],
        language=data["language"],
        debian=packages("debian"),
        conda_forge=packages("conda-forge"),
        maven=packages("maven"),
        npm=packages("npm"),
        is_quick=data.get("quick", False),
        loses_writes=data.get("loses-writes", False),
    )


def debian_version(package: str) -> str | None:
    if not shutil.which("dpkg-query"):
        return None
    query = subprocess.run(["dpkg-query", "--show", "--showformat=${db:Status-Status} ${Version}", package], capture_output=True, text=True)
    status, _, version = query.stdout.partition(" ")
    return version if status == "installed" else None


def install_from_conda_forge(packages: list[str], prefix: Path) -> None:
    arguments = ["create", "--yes", "--quiet", "--prefix", str(prefix), "--override-channels", "--channel", "conda-forge", *packages]
    for client in CONDA_CLIENTS:
        if shutil.which(client):
            download([client, *arguments], packages, prefix)
            return
    raise NotInstalled(f"It needs {', '.join(packages)} from conda-forge. Install one of these programs: {', '.join(CONDA_CLIENTS)}.")


def install_from_maven_central(artifacts: list[str], prefix: Path) -> None:
    """Each artifact is written GROUP:ARTIFACT:VERSION. Its dependencies are downloaded too."""
    if not shutil.which("mvn"):
        raise NotInstalled(f"It needs {', '.join(artifacts)} from Maven Central. Install Maven with: sudo apt-get install maven")
    dependency = "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>"
    dependencies = "".join(dependency.format(*artifact.split(":")) for artifact in artifacts)
    prefix.mkdir(parents=True, exist_ok=True)
    (prefix / "pom.xml").write_text(
        "<project><modelVersion>4.0.0</modelVersion><groupId>corpus</groupId><artifactId>system</artifactId><version>1</version>"
        f"<dependencies>{dependencies}</dependencies></project>"
    )
    goal = ["dependency:copy-dependencies", "-DincludeScope=runtime", f"-DoutputDirectory={prefix}/jars"]
    download(["mvn", "--batch-mode", "--quiet", "--file", str(prefix / "pom.xml"), *goal], artifacts, prefix)


def install_from_npm(packages: list[str], prefix: Path) -> None:
    if not shutil.which("npm"):
        raise NotInstalled(f"It needs {', '.join(packages)} from npm. Install npm with: sudo apt-get install npm")
    download(["npm", "install", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix", str(prefix), *packages], packages, prefix)


def download(command: list[str], packages: list[str], prefix: Path) -> None:
    print(f"Installing {', '.join(packages)} in {prefix}", file=sys.stderr)
    is_complete = False
    try:
        is_complete = subprocess.run(command, stdout=sys.stderr).returncode == 0
    finally:
        if not is_complete:  # the next run would take a partial installation for a complete one
            shutil.rmtree(prefix, ignore_errors=True)
    if not is_complete:
        raise NotInstalled(f"{command[0]} could not install {', '.join(packages)}. Its output says why.")
