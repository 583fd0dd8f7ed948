package dev.glomers.runner.engine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files of the user's node that a container sees below {@link ImagePaths#USER_NODE}. Most nodes have one directory.
 * A class path can lead to several locations, and nothing between those is mounted.
 *
 * @param root the directory that corresponds to {@link ImagePaths#USER_NODE}
 * @param sources the files and directories to mount, of which none contains another
 */
record NodeMounts(Path root, List<Path> sources) {
    /** Empty if there are no paths. */
    static Optional<NodeMounts> of(List<Path> paths) {
        List<Path> sources = paths.stream()
                .distinct()
                .filter(path -> paths.stream().noneMatch(other -> !other.equals(path) && path.startsWith(other)))
                .toList();
        return sources.stream()
                .limit(1)
                .flatMap(first -> Stream.iterate(first, Objects::nonNull, Path::getParent))
                .filter(root -> !Files.isRegularFile(root) && sources.stream().allMatch(path -> path.startsWith(root)))
                .findFirst()
                .map(root -> new NodeMounts(root, sources));
    }

    /** Whether the container has this path of this machine. */
    boolean has(Path path) {
        return sources.stream().anyMatch(path::startsWith);
    }

    /** Where this machine has a path of the container. Empty if it belongs to the image. */
    Optional<Path> onHost(Path path) {
        return Optional.of(path.normalize())
                .filter(seen -> seen.startsWith(ImagePaths.USER_NODE))
                .map(seen -> root.resolve(ImagePaths.USER_NODE.relativize(seen)))
                .filter(this::has);
    }

    /** Where the container sees a path of this machine. */
    Path inContainer(Path path) {
        return path.startsWith(root) ? ImagePaths.USER_NODE.resolve(root.relativize(path)) : path;
    }
}
