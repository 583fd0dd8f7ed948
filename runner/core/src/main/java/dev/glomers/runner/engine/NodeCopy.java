package dev.glomers.runner.engine;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/**
 * A copy of the user's node at {@link ImagePaths#USER_NODE}, for one test inside our image. The docker engine mounts the node
 * there, and another path would give Maelstrom another history. A {@code docker run} line cannot mount it, because a fresh
 * clone has no built node yet.
 */
final class NodeCopy {
    private NodeCopy() {}

    /** Whether the container was started with an empty directory for the copy, as {@code --tmpfs} makes it. */
    static boolean hasPlace() {
        String[] entries = ImagePaths.USER_NODE.toFile().list();
        return entries != null && entries.length == 0 && Files.isWritable(ImagePaths.USER_NODE);
    }

    /** Leaves out the archive and git's own files, which may be large. */
    static void make(NodeMounts mounts) throws IOException {
        Path archive = Path.of(System.getenv().getOrDefault("GLOMERS_RESULTS", "results"))
                .toAbsolutePath();
        for (Path source : mounts.sources()) {
            copyTree(source, mounts, archive);
        }
        // Like the mount, the copy keeps a node from leaving files such as Python's caches.
        setWritable(false);
    }

    private static void copyTree(Path source, NodeMounts mounts, Path archive) throws IOException {
        Files.walkFileTree(source, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                Files.createDirectories(mounts.inContainer(directory));
                boolean isLeftOut = directory.equals(archive) || directory.endsWith(".git");
                return isLeftOut ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Path target = mounts.inContainer(file);
                Files.createDirectories(target.resolveSibling(""));
                Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static void setWritable(boolean isWritable) throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.walk(ImagePaths.USER_NODE)) {
            all = files.filter(file -> !Files.isSymbolicLink(file)).toList();
        }
        all.forEach(file -> file.toFile().setWritable(isWritable, isWritable));
    }

    /** Call this only if the container {@linkplain #hasPlace had the place} empty. */
    static void remove() throws IOException {
        setWritable(true);
        PathUtils.cleanDirectory(ImagePaths.USER_NODE);
    }
}
