"""Keeps each number in a file, and merges these files after each 100 writes of a process. FIXED=1 removes the bug."""
import glob
import itertools
import os
import pathlib
import sys
import threading

import glomers

os.chdir(sys.argv[1])
lock, writes = threading.RLock(), itertools.count(1)


def add(number):
    with lock:
        pathlib.Path("new.tmp").write_text(str(number))
        os.rename("new.tmp", f"{number}.part")
        if next(writes) % 100 == 0:
            merge()


def merge():
    pathlib.Path("merged.tmp").write_text(" ".join(map(str, read())))
    if os.environ.get("FIXED") != "1" and os.path.exists("merged"):
        os.remove("merged")  # The bug: a kill after this call loses all older numbers.
    os.rename("merged.tmp", "merged")
    for part in sorted(glob.glob("*.part")):
        os.remove(part)


def read():
    with lock:
        files = glob.glob("*.part") + glob.glob("merged")
        return sorted({int(word) for file in files for word in pathlib.Path(file).read_text().split()})


glomers.serve(add, read)
