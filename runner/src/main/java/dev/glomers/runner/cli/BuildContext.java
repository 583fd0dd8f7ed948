package dev.glomers.runner.cli;

import dev.glomers.checkers.history.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Notices that an image would contain the results of Glomers. Each run would then build another image, and unpack it.
 */
final class BuildContext {
    private static final int MAX_CHARACTERS = 1 << 20;
    private static final String COPIES_ALL = "(?i)(COPY|ADD)\\s+(--(?!from=)\\S+\\s+)*\\./?\\s.*";
    private static final String IGNORES_RESULTS = "\\*\\*?|(\\*\\*/|\\.?/)?results(/\\*{0,2})?";

    private BuildContext() {}

    /** Returns a sentence if the directory's Dockerfile copies all of it, including {@code results}. */
    static Optional<String> advice(Path directory) {
        return hasLine(directory.resolve("Dockerfile"), COPIES_ALL)
                        && !hasLine(directory.resolve(".dockerignore"), IGNORES_RESULTS)
                ? Optional.of("Your Dockerfile copies this whole directory. Add results and the experiment's file to"
                        + " .dockerignore, or each run will build and unpack a new image.")
                : Optional.empty();
    }

    private static boolean hasLine(Path file, String pattern) {
        try {
            return TextFile.read(file, MAX_CHARACTERS)
                    .lines()
                    .anyMatch(line -> line.strip().matches(pattern));
        } catch (IOException e) {
            return false;
        }
    }
}
