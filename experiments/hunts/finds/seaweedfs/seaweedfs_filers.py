"""Changes each file through the filer whose name is its directory, unless the other filer takes it over. No two changes conflict."""

import time

import glomers
from seaweedfs_files import Files, request

FILERS = "filer-1", "filer-2"
files = Files()
taken_over: dict[str, str] = {}  # the filer that has acknowledged the last change of each such file


def url(name: str) -> str:
    return f"{name.partition('/')[0]}:8888/{name}"


def start(seconds: int) -> None:
    time.sleep(seconds)  # The filers find each other, and a new master refuses writes for up to 15 s.


def create(filer: str, number: int) -> None:
    name = f"{filer}/{number}"
    request("PUT", url(name), number)
    files.created(name, number)


def change(choice: int, number: int | None = None) -> str:
    """Overwrites a file, or deletes it."""
    with files.change(choice, number) as name:
        request("DELETE" if number is None else "PUT", url(name), number)
        return name


def rename(choice: int) -> str:
    with files.change(choice, None) as name:
        request("POST", f"{url(name)}r?mv.from=/{name}")
        files.created(f"{name}r", files.allowed[name][0])
        return name


def take_over(filer: str, number: int) -> None:
    """Creates a file with the content 1. Once the other filer has it, that one overwrites it with 2."""
    name = f"{filer}/shared-{number}"
    [other] = (f"{each}:8888" for each in FILERS if each != filer)
    request("PUT", url(name), 1)
    time.sleep(0.3)
    if request("GET", f"{other}/{name}") != "1":
        raise TimeoutError("the other filer is behind")
    request("PUT", f"{other}/{name}", 2)
    files.allowed[name] = [2]
    taken_over[name] = other


def undone() -> list[str]:
    return [difference for name, filer in list(taken_over.items()) for difference in files.compare(filer, name)]


def wrong() -> list[str]:
    """Stops at the fifth difference."""
    found: list[str] = []
    for name in list(files.allowed):
        for filer in FILERS:
            found += files.compare(f"{filer}:8888", name) if len(found) < 5 else []
    return found


glomers.serve(start, create, change, rename, take_over, undone, wrong)
