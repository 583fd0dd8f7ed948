package dev.glomers.runner.report.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds files in a directory. Links and {@code ..} can't lead outside of it. */
record ServedFiles(Path folder) {
    /** The directory of a running cell, the only hidden directory that is shown. */
    private static final String WORK = ".work";

    /** Finds a file or directory that may be shown. The result has no links. */
    Optional<Path> find(String path) {
        if (hasHidden(path)) {
            return Optional.empty();
        }
        try {
            Path root = folder.toRealPath();
            Path found = root.resolve(path.replaceFirst("^/+", "")).toRealPath();
            // Reading a pipe or a device might never end.
            boolean isReadable = (Files.isRegularFile(found) || Files.isDirectory(found)) && Files.isReadable(found);
            boolean isShown =
                    found.startsWith(root) && !hasHidden(root.relativize(found).toString());
            return isShown && isReadable ? Optional.of(found) : Optional.empty();
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** The number of names in a found path below the directory. */
    int depth(Path found) throws IOException {
        return found.getNameCount() - folder.toRealPath().getNameCount();
    }

    private static boolean hasHidden(String path) {
        return Stream.of(path.split("/", -1)).anyMatch(ServedFiles::isHidden);
    }

    /** Also for {@code ..}. */
    static boolean isHidden(String name) {
        return name.startsWith(".") && !name.equals(WORK);
    }
}
