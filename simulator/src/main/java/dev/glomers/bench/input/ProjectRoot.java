package dev.glomers.bench.input;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds the project around a saved test. Files in the project move together with the test, so the test names them by
 * relative paths. Other files, such as {@code /usr/bin/python3}, keep their absolute paths.
 */
public final class ProjectRoot {
    private ProjectRoot() {}

    /**
     * Returns the directory and its ancestors up to the project's root, the nearest first. The root is that of the git
     * work tree. Outside a work tree, it is the highest directory that unrelated projects do not share.
     *
     * @param directory an absolute path without symbolic links
     */
    public static List<Path> chainFrom(Path directory) {
        if (directory.getNameCount() == 0) {
            return List.of(directory);
        }
        List<Path> chain = new ArrayList<>();
        for (Path each = directory; each != null && each.getNameCount() > 0; each = each.getParent()) {
            // A directory such as /app is a project if the user works in it, or keeps a repository there.
            boolean isRepository = Files.exists(each.resolve(".git"));
            boolean isInUse = isRepository || each.equals(Path.of("").toAbsolutePath());
            if (!chain.isEmpty() && (isHomeOrTemporary(each) || (each.getNameCount() == 1 && !isInUse))) {
                break;
            }
            chain.add(each);
            if (isRepository || isHomeOrTemporary(each)) {
                break;
            }
        }
        return chain;
    }

    private static boolean isHomeOrTemporary(Path directory) {
        return Stream.of(System.getProperty("user.home"), System.getProperty("java.io.tmpdir"), "/tmp")
                .anyMatch(name -> directory.equals(withoutLinks(Path.of(name))));
    }

    /** The absolute path of a file's directory, without links: {@code ..} must not lead out of {@code store/latest}. */
    static Path directoryOf(Path file) {
        return withoutLinks(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    }

    /** Resolves the symbolic links in the part of a path that exists. */
    public static Path withoutLinks(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            Path absolute = path.toAbsolutePath().normalize();
            Path parent = absolute.getParent();
            return parent == null ? absolute : withoutLinks(parent).resolve(absolute.getFileName());
        }
    }
}
