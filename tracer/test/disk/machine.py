"""Runs build/files as a node with a simulated disk, and reads the files that it leaves."""
import os
import shutil
import stat
import subprocess

BUILD = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "build")
MILLISECOND = 1_000_000
TIMEOUT = 60 * int(os.environ.get("SLOWER", 1))


def encoded(name):
    """Returns a name as build/files reads it."""
    return name.replace(" ", "~").replace("\n", "^")


def read_tree(directory):
    """Returns each entry of a directory as bytes for a file, a string for a symbolic link, or a dict for a directory."""
    tree = {}
    for name in os.listdir(directory):
        path = os.path.join(directory, name)
        mode = os.lstat(path).st_mode
        if stat.S_ISREG(mode):
            with open(path, "rb") as file:
                tree[encoded(name)] = file.read()
        else:
            tree[encoded(name)] = read_tree(path) if stat.S_ISDIR(mode) else os.readlink(path)
    return tree


class Machine:
    """Has an empty disk at first. Each call of `live` is one life of the node. Without a model, the disk is not simulated."""

    def __init__(self, directory, model="ext4", options=()):
        shutil.rmtree(directory, ignore_errors=True)
        self.root = os.path.join(directory, "disk")
        os.makedirs(self.root)
        self.state = os.path.join(directory, "state")
        disk = ["-d", self.root, "-D", self.state, "-E", model] if model else []
        self.tracer = [f"{BUILD}/virtual-time", *disk, *options]
        self.now = 0
        self.events = []

    def commands(self, lines):
        """A line is a call for build/files, a fault after "!", or "wait MILLISECONDS". Calls are 10 ms apart, except that
        the line after one that ends with "&" comes while a sync is still running."""
        for line in lines:
            if line.startswith("wait "):
                self.now += int(line.split()[1]) * MILLISECOND
                continue
            yield f"+{self.now}{'' if line[0] == '!' else ' '}{line.rstrip('&')}\n"
            self.now += MILLISECOND // 2 if line.endswith("&") else 10 * MILLISECOND
        yield f"+{self.now}\n"

    def node(self, *options):
        return [*self.tracer, *options, "-t", str(self.now), "-n", f"{BUILD}/files", self.root]

    def run(self, command, text=""):
        done = subprocess.run(command, input=text, capture_output=True, text=True, timeout=TIMEOUT)
        assert done.returncode == 0 and not done.stderr, (done.returncode, done.stderr)
        self.events = done.stdout.splitlines()

    def live(self, lines, *options):
        """Returns the results of the calls. Unless the power fails, the node is killed at the end."""
        self.run(self.node(*options), "".join(self.commands(lines)))
        return self.find("output")

    def live_on_linux(self, lines):
        """Makes the same calls without the tracer, and returns their results."""
        calls = "".join(f"{line.rstrip('&')}\n" for line in lines if not line.startswith(("!", "wait ")))
        self.run([f"{BUILD}/files", self.root], calls)
        return self.events

    def cut_power(self, seed=None):
        """Lets the power fail while the node is not running."""
        self.run([*self.tracer, "-t", str(self.now), "-F", "power-failure" + ("" if seed is None else f" {seed}")])

    def find(self, word):
        """Returns the rest of each event of the last run that begins with this word."""
        return [event[len(word) + 1:] for event in self.events if event.startswith(word + " ")]

    def held_calls(self):
        """Returns the kind and the file of the call before which the node was held, and of the call before that one."""
        words = self.find("held")[0].split()
        return [f"{kind} {os.path.basename(path)}" for kind, path in zip(words[::3], words[2::3])]

    def tree(self):
        return read_tree(self.root)
