package dev.glomers.runner.programs.files;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The directories of the operating system's programs. An image has its own, and never sees those of this machine. */
public final class ProgramDirectories {
    private static final List<Path> ALL =
            Stream.of("/bin", "/sbin", "/usr/bin", "/usr/sbin").map(Path::of).toList();

    private ProgramDirectories() {}

    public static boolean isOne(Path directory) {
        return ALL.contains(directory);
    }
}
