package dev.glomers.runner.support;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The operating system's programs, libraries and settings, of which each machine and each image has its own. */
public final class SystemFiles {
    private static final List<Path> TREES = Stream.of(
                    "/bin", "/dev", "/etc", "/lib", "/lib64", "/proc", "/sbin", "/sys", "/usr")
            .map(Path::of)
            .toList();

    /** Many images have the user's project here. */
    private static final Path SOURCES = Path.of("/usr/src");

    private SystemFiles() {}

    public static boolean include(Path path) {
        return TREES.stream().anyMatch(path::startsWith) && !path.startsWith(SOURCES);
    }
}
