"""Says what may be left of a directory after a power failure, going only by fsync(2), open(2), msync(2) and readv(2).

It shares nothing with the tracer's model. It keeps every content that a file has had since it was last synced, and
everything that a name has referred to since its directory was last synced."""
import os

from machine import encoded

SYNCHRONOUS_WAYS = ("o-dsync", "o-sync", "rwf-dsync", "rwf-sync", "msync", "aio-dsync")
KEEP_SIZE, PUNCH_HOLE = 1, 2
SECTOR = 512


def overwritten(content, offset, data):
    return content[:offset].ljust(offset, b"\0") + data + content[offset + len(data):]


class File:
    def __init__(self, content=b""):
        self.versions = [content]

    @property
    def content(self):
        return self.versions[-1]

    def sync(self):
        self.versions = [self.content]

    def allows(self, found, allows_garbage):
        """Each byte must be that of some version. Only where some version ends can the file have other bytes."""
        sizes = [len(version) for version in self.versions]
        if not isinstance(found, bytes) or not min(sizes) <= len(found) <= max(sizes):
            return False
        checked = min(sizes) if allows_garbage else len(found)
        versions = [version.ljust(checked, b"\0") for version in self.versions]
        for start in range(0, checked, SECTOR):
            end = min(start + SECTOR, checked)
            if any(version[start:end] == found[start:end] for version in versions):
                continue
            if not all(any(version[at] == found[at] for version in versions) for at in range(start, end)):
                return False
        return True


class Directory:
    def __init__(self):
        self.versions = [{}]

    @property
    def entries(self):
        return self.versions[-1]

    def sync(self):
        self.versions = [self.entries]

    def set(self, name, node):
        self.versions.append({key: value for key, value in {**self.entries, name: node}.items() if value is not None})


def listing(directory, prefix=""):
    """Returns the File, the Directory or the target of the symbolic link for each path."""
    paths = {}
    for name, node in sorted(directory.entries.items()):
        paths[prefix + name] = node
        if isinstance(node, Directory):
            paths.update(listing(node, f"{prefix}{name}/"))
    return paths


def flattened(tree, prefix=""):
    paths = {}
    for name, found in tree.items():
        paths[prefix + name] = found
        if isinstance(found, dict):
            paths.update(flattened(found, f"{prefix}{name}/"))
    return paths


class Oracle:
    def __init__(self, path=None):
        """Begins with the files of a real directory, which are all durable, or with none."""
        self.nodes = {}
        self.root = self.load(path) if path else self.add(Directory())
        self.listings = [listing(self.root)]
        self.begin_life()

    def begin_life(self):
        # The path "-" stands for the file that the program holds open, and "*" for the one that it has mapped.
        self.open_files = {}
        self.holds_new_file = False
        self.mapped_files = []

    def add(self, node, key=None):
        return self.nodes.setdefault(key or object(), node)

    def load(self, path):
        if os.path.islink(path):
            return os.readlink(path)
        if os.path.isfile(path):
            with open(path, "rb") as file:
                return self.add(File(file.read()), os.stat(path).st_ino)
        directory = self.add(Directory())
        directory.versions = [{encoded(name): self.load(os.path.join(path, name)) for name in os.listdir(path)}]
        return directory

    def find(self, path):
        return self.root if path in ("", ".") else self.open_files.get(path) or self.listings[-1].get(path)

    def name(self, *assignments):
        for parent, path, node in [(self.find(os.path.dirname(path)), path, node) for path, node in assignments]:
            parent.set(os.path.basename(path), node)
        self.listings.append(listing(self.root))

    def apply(self, line, has_returned=True):
        """Follows a call of build/files. A sync promises nothing before it has returned."""
        call, path, *rest = line.split() + ["."]
        node = self.find(path)
        self.mapped_files += [node] * (call == "map" or line.endswith((" mmap", " msync")))
        if call in ("create", "mkdir", "unlink", "rmdir"):
            self.name((path, self.add(File()) if call == "create" else self.add(Directory()) if call == "mkdir" else None))
        elif call == "hold":
            self.holds_new_file = path == "+"
            self.open_files["-"] = self.add(File()) if path == "+" else node
        elif call == "release":
            del self.open_files["-"]
        elif call == "map":
            self.open_files["*"] = node
        elif call == "store":
            node.versions.append(overwritten(node.content, int(rest[0]), bytes([int(rest[2])]) * int(rest[1])))
        elif call in ("link", "symlink"):
            self.holds_new_file &= path != "-"
            self.name((rest[0], node if call == "link" else path))
        elif call in ("rename", "exchange"):
            other = self.find(rest[0])
            if other is not node:
                self.name((path, other if call == "exchange" else None), (rest[0], node))
        elif call == "write":
            offset, data = int(rest[0]), bytes([int(rest[2])]) * int(rest[1])
            node.versions += [b""] * (rest[3] == "rewrite")
            node.versions.append(overwritten(node.content, offset, data))
            if rest[3] in SYNCHRONOUS_WAYS and has_returned:
                node.versions = [overwritten(version, offset, data) for version in node.versions]
        elif call in ("truncate", "empty"):
            size = int(rest[0]) if call == "truncate" else 0
            node.versions.append(node.content[:size].ljust(size, b"\0"))
        elif call == "fallocate":
            offset, length, mode = map(int, rest[:3])
            size = len(node.content) if mode & KEEP_SIZE else max(len(node.content), offset + length)
            content = overwritten(node.content, offset, bytes(length)) if mode & PUNCH_HOLE else node.content
            node.versions.append(content[:size].ljust(size, b"\0"))
        elif has_returned and call in ("sync", "syncfs"):
            for each in self.nodes.values():
                each.sync()
            self.listings = self.listings[-1:]
        elif has_returned and call.endswith("sync"):
            node.sync()

    def matches(self, node, found, allows_garbage):
        if isinstance(node, File):
            return node.allows(found, allows_garbage)
        if not isinstance(node, Directory) or not isinstance(found, dict):
            return node == found
        names = set(found).union(*node.versions)
        return all(any(self.matches(version.get(name), found.get(name), allows_garbage) for version in node.versions) for name in names)

    def allows(self, tree, model):
        """With ext4, there is no garbage, and all names together must be as they were at one time."""
        if not self.matches(self.root, tree, model == "posix"):
            return False
        paths = flattened(tree)
        return model == "posix" or any(
            paths.keys() == nodes.keys() and all(isinstance(node, Directory) or self.matches(node, paths[path], False)
                                                 for path, node in nodes.items())
            for nodes in self.listings)

    def latest(self, directory=None):
        """Returns the tree that a program sees before the power fails."""
        return {name: self.latest(node) if isinstance(node, Directory) else node.content if isinstance(node, File) else node
                for name, node in (directory or self.root).entries.items()}
