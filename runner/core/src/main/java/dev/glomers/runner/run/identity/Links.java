package dev.glomers.runner.run.identity;

import dev.glomers.runner.archive.IfReadable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Follows paths name by name, as the kernel does, to find the symbolic links on the way. */
final class Links {
    /** The kernel gives up after so many links. */
    private static final int MAX_DEPTH = 40;

    private final SortedSet<Path> found = new TreeSet<>();

    /** Most paths of a node begin with the same few directories. */
    private final Map<Path, Path> targets = new HashMap<>();

    /** Returns an absolute path without its links and dots. It need not exist. */
    Path follow(Path path) {
        return follow(path, 0);
    }

    private Path follow(Path path, int depth) {
        Path reached = path.getRoot();
        for (Path name : path) {
            reached = targetOf(reached.resolve(name).normalize(), depth);
        }
        return reached;
    }

    /** @param path has a link at most in its last name */
    private Path targetOf(Path path, int depth) {
        Path target = targets.get(path);
        if (target == null) {
            target = path;
            if (depth < MAX_DEPTH && Files.isSymbolicLink(path)) {
                found.add(path);
                target = IfReadable.get(() -> Files.readSymbolicLink(path))
                        .map(text -> follow(path.resolveSibling(text), depth + 1))
                        .orElse(path);
            }
            targets.put(path, target);
        }
        return target;
    }

    /** The links on the ways that were followed so far. */
    SortedSet<Path> found() {
        return found;
    }
}
