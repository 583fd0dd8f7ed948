"""Makes seeded random file calls, lets the power fail, and asks the oracle about the files: sequences.py DIRECTORY COUNT

Prints nothing if all is well. Between two power failures the node may be killed, and the last sync may be under way.
Each call must return what it returns on Linux without the tracer. The calls that Linux refuses must change nothing in the model, so
the power failure must have the same effect without them."""
import random
import shutil
import subprocess
import sys

from machine import Machine
from oracle import KEEP_SIZE, PUNCH_HOLE, SYNCHRONOUS_WAYS, Directory, File, Oracle

PLAIN_WAYS = ("write", "pwrite", "parts", "position", "append", "mmap", "sendfile", "splice", "copy", "aio", "rewrite")
LENGTHS = (1, 100, 512, 700, 4096, 5000, 9000)
WEIGHTS = {"write": 30, "create": 8, "fsync": 8, "rename": 8, "truncate": 5, "unlink": 4, "fallocate": 4, "mkdir": 3, "link": 2,
           "empty": 2, "rmdir": 2, "symlink": 1, "exchange": 1, "sync": 1, "sync-range": 1}
NAMES = ("a", "b", "c")
# /proc/PID/maps shows the first of these names as it shows a deleted file, and the other two alike.
ODD_NAMES = ("a", "b", "a~(deleted)", "a^", "a\\012")
REFUSED_WAYS = """bad-buffer bad-buffer-at-end negative-offset unknown-flag write-past-limit grow-past-limit negative-size punch-and-grow
unknown-range-flag write-read-only truncate-read-only copy-to-append sendfile-to-append fsync-path fsync-device syncfs-path range-path
syncfs-closed create-with-slash truncate-directory truncate-path rename-no-replace""".split()
REFUSED_CALLS = ("create {}", "mkdir {}", "rmdir {}", "link {0} {0}", "symlink x {}", "unlink {}/", "rename {0} {0}/a", "exchange {} none")


def draw_write(rng, path, size):
    way = rng.choice(PLAIN_WAYS if rng.random() < 0.8 else SYNCHRONOUS_WAYS)
    offset = size if way == "append" else rng.choice([size, 0, rng.randrange(size + 1), rng.randrange(14000)])
    length = rng.choice(LENGTHS)
    if way in ("mmap", "msync"):
        length = min(length, size - offset)
    return f"write {path} {offset} {length} {rng.randrange(1, 256)} {way}" if length > 0 else None


def draw_file_call(rng, call, path, size):
    if call == "write":
        return draw_write(rng, path, size)
    if call == "truncate":
        return f"truncate {path} {rng.choice([0, 4096, rng.randrange(size + 1), rng.randrange(14000)])}"
    if call == "fallocate":
        return f"fallocate {path} {rng.randrange(9000)} {rng.choice(LENGTHS)} {rng.choice([0, KEEP_SIZE, KEEP_SIZE | PUNCH_HOLE])}"
    return f"{call} {path}"


def can_move(call, path, node, target, other):
    if f"{target}/".startswith(f"{path}/") or path.startswith(f"{target}/"):
        return False
    if call == "exchange" or other is None:
        return (call == "exchange") == (other is not None)
    return isinstance(node, Directory) == isinstance(other, Directory) and not getattr(other, "entries", None)


def draw_call(rng, oracle, names=NAMES, weights=WEIGHTS):
    """Returns a call that succeeds, or None."""
    nodes = oracle.listings[-1]
    call = rng.choices(list(weights), list(weights.values()))[0]
    directories = [path for path, node in nodes.items() if isinstance(node, Directory)]
    files = [path for path, node in nodes.items() if isinstance(node, File)]
    target = rng.choice(["", ""] + [f"{path}/" for path in directories]) + rng.choice(names)
    if call in ("create", "mkdir", "symlink"):
        return None if target in nodes else f"symlink {rng.random()} {target}" if call == "symlink" else f"{call} {target}"
    if call == "sync":
        return rng.choice(["sync", "syncfs"])
    if call == "fsync":
        path = rng.choice(files * 2 + directories + ["."])
        return f"{rng.choice(['fsync', 'fdatasync', 'aio-fsync', 'aio-fdatasync'])} {path}"
    if call in ("rename", "exchange", "unlink", "rmdir") and nodes:
        path, node = rng.choice(list(nodes.items()))
        if call in ("rename", "exchange"):
            return f"{call} {path} {target}" if can_move(call, path, node, target, nodes.get(target)) else None
        return f"unlink {path}" if not isinstance(node, Directory) else None if node.entries else f"rmdir {path}"
    if not files:
        return None
    path = rng.choice(files)
    if call == "link":
        return None if target in nodes else f"link {path} {target}"
    return draw_file_call(rng, call, path, len(nodes[path].content))


def draw_call_on_open_file(rng, oracle):
    """Draws calls that hold or map one file, while other calls change its names. Returns None if the call would fail."""
    nodes = oracle.listings[-1]
    files = [path for path, node in nodes.items() if isinstance(node, File)]
    held, mapped = oracle.find("-"), oracle.find("*")
    call = rng.choices(["name", "hold", "release", "map", "link", "write", "fsync", "store", "msync"], [8, 2, 1, 2, 3, 3, 1, 5, 4])[0]
    if call == "name":
        return draw_call(rng, oracle, ODD_NAMES, {"create": 1, "write": 2, "link": 3, "unlink": 3, "rename": 3, "fsync": 2})
    if call == "hold":
        return None if held else f"hold {rng.choice([*files, '+'])}"
    if call == "map":
        return f"map {rng.choice(files + ['-'] * 3 * bool(held))}" if files or held else None
    if call == "msync":
        return mapped and "msync *"
    if call == "store" and mapped and mapped.content:
        offset = rng.randrange(len(mapped.content))
        return f"store * {offset} {min(rng.choice(LENGTHS), len(mapped.content) - offset)} {rng.randrange(1, 256)}"
    if call == "store" or not held:
        return None
    if call == "link":
        target = rng.choice(ODD_NAMES)
        return f"link - {target}" if target not in nodes and (oracle.holds_new_file or held in nodes.values()) else None
    if call == "write":
        return f"write - {rng.choice([0, len(held.content)])} {rng.choice(LENGTHS)} {rng.randrange(1, 256)} pwrite"
    return rng.choice(["fsync -", "fdatasync -"]) if call == "fsync" else "release"


def draw_refused_call(rng, oracle):
    """Returns a call that changes nothing, with a "?" before it, or None. Mapped files are spared, because the
    tracer looks for stores before any write, and the model then knows one more content that the file really had."""
    files = [path for path, node in oracle.listings[-1].items() if isinstance(node, File) and node not in oracle.mapped_files]
    call = rng.choice([*REFUSED_CALLS, *(f"refuse {{}} {way}" for way in REFUSED_WAYS)])
    return "?" + call.format(rng.choice(files)) if files else None


def draw_calls(rng, oracle, count, is_last_cut_short=False, draws=(draw_call,)):
    calls = []
    while len(calls) < count:
        call = (rng.choice(draws) if draws[1:] else draws[0])(rng, oracle)
        if call and call.startswith("?"):
            calls.append(call)
        elif call:
            is_cut_short = is_last_cut_short and len(calls) == count - 1
            oracle.apply(call, has_returned=not is_cut_short)
            calls.append(call + "&" * is_cut_short)
    return calls


class Machines:
    """Gives the same calls to a machine, to a twin that does nothing in place of the refused ones, and to Linux itself."""

    def __init__(self, directory, model):
        self.main, self.twin, self.linux = (Machine(f"{directory}/{name}", model) for name in ("main", "twin", "linux"))

    def live(self, lines):
        calls = [line.lstrip("?") for line in lines]
        shutil.rmtree(self.linux.root)
        subprocess.run(["cp", "-a", self.main.root, self.linux.root], check=True)
        expected, results = self.linux.live_on_linux(calls), self.main.live(calls)
        self.twin.live(["nothing" if line.startswith("?") else line for line in lines])
        made = [line for line in lines if not line.startswith(("!", "wait "))]
        assert len(results) >= len(made) - made[-1].endswith("&"), "the node has stopped answering"
        for line, result, on_linux in zip(made, results, expected):
            assert result == on_linux, f"{line} returned {result}, but {on_linux} on Linux"
            assert result == "ok" or line.startswith("?"), f"{line} returned {result}"

    def cut_power(self, seed=None):
        self.main.cut_power(seed)
        self.twin.cut_power(seed)

    def have_same_losses(self):
        """The paths are not compared, because a loss has that name of its file which any call has used last."""
        main, twin = (([loss.split()[:4] for loss in machine.find("lost")], machine.find("powered-off"), machine.tree())
                      for machine in (self.main, self.twin))
        return main == twin


def check_round(rng, machines, model, draws, log):
    machine = machines.main
    oracle = Oracle(machine.root)
    kind = rng.choice(["power-failure", "power-failure", "power-failure-torn"])
    failure = f"!{kind} {rng.randrange(1 << 64)}" if rng.random() < 0.9 else "!power-failure"
    lives, fails_while_stopped = rng.choice([1, 1, 2]), rng.random() < 0.2
    for life in range(lives):
        oracle.begin_life()
        ends_with_failure = life == lives - 1 and not fails_while_stopped
        calls = draw_calls(rng, oracle, rng.randrange(1, 35), ends_with_failure and rng.random() < 0.5, draws)
        if rng.random() < 0.2:
            calls.insert(rng.randrange(len(calls)), f"wait {rng.choice([3000, 6000, 34900])}")
        log += calls + [failure if ends_with_failure else "(kill)"]
        machines.live(calls + [failure] * ends_with_failure)
    if fails_while_stopped:
        assert machine.tree() == oracle.latest(), "a kill has changed the files"
        log.append(failure)
        machines.cut_power(*failure.split()[1:])
    tree = machine.tree()
    assert oracle.allows(tree, model), "the power failure has lost or invented data"
    assert machine.find("lost") or tree == oracle.latest(), "the files have changed, but no loss was reported"
    assert machines.have_same_losses(), "a refused call has changed the model"
    return tree != oracle.latest()


def check_seed(directory, seed):
    """Returns how many of the power failures have lost something."""
    rng, model, log = random.Random(seed), ("ext4", "posix")[seed % 2], []
    usual = draw_call if seed % 4 < 2 else draw_call_on_open_file
    machines = Machines(directory, model)
    try:
        return sum(check_round(rng, machines, model, [usual] * 5 + [draw_refused_call], log) for _ in range(3))
    except AssertionError as error:
        sys.exit("\n".join([f"seed {seed} with {model}: {error}", *log, *machines.main.find("lost")]))


if __name__ == "__main__":
    count = int(sys.argv[2])
    first = int(sys.argv[3]) if sys.argv[3:] else 0
    if sum(check_seed(sys.argv[1], seed) for seed in range(first, first + count)) < count:
        print("fewer than a third of the power failures have lost anything")
