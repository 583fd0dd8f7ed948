package dev.glomers.runner.programs.files;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The directories of the operating system's programs. An image has its own, and never sees those of this machine. */
public final class ProgramDirectories {
    private static final List<Path> ALL =
            Stream.of("/bin", "/sbin", "/usr/bin", "/usr/sbin").map(Path::of).toList();

    private static final List<Path> SYSTEM_TREES = Stream.of(
                    "/bin", "/dev", "/etc", "/lib", "/lib64", "/proc", "/sbin", "/sys", "/usr")
            .map(Path::of)
            .toList();

    private ProgramDirectories() {}

    /** Whether the path is among the operating system's programs, libraries and settings. */
    public static boolean isOfSystem(Path path) {
        return SYSTEM_TREES.stream().anyMatch(path::startsWith);
    }

    public static boolean isOne(Path directory) {
        return ALL.contains(directory);
    }
}
