package dev.glomers.runner.archive;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the file that explains why a cell has no verdict. */
public final class FileToRead {
    private static final List<String> CANDIDATES = List.of("console.txt", "store/jepsen.log", Archive.CELL);

    /**
     * The log of a node or the store of a second run, in the cell's directory. Trying each letter as its beginning would take minutes for a long
     * word.
     */
    private static final Pattern LOG =
            Pattern.compile("(?:\\G|(?<!\\S))\\S*?(store/node-logs/[\\w-]+\\.log|store/second-run)");

    /**
     * The end of a sentence that names a log of a node or the output of a build, however it does. It starts only where
     * one can.
     */
    private static final Pattern SENTENCE = Pattern.compile(
            "(?:\\G|(?=[;\\n])|(?<=\\.))[;\\s]?[^.;\\n]*(?:store/node-logs/[\\w-]+|builds/\\S+?)\\.log[^.\\n]*\\.?");

    private FileToRead() {}

    /** An explanation or a warning of a cell, with paths for a reader who sees the cell's directory here. */
    public static String withPaths(Path directory, String text) {
        return LOG.matcher(text).replaceAll(Matcher.quoteReplacement(directory + "/") + "$1");
    }

    /** Whether an explanation or a warning names the log of a node, or a second run. */
    public static boolean isNamedIn(String text) {
        return LOG.matcher(text).find();
    }

    /** An explanation of a test whose logs were not kept. */
    public static String withoutLogs(String text) {
        return SENTENCE.matcher(text).replaceAll("");
    }

    /** What an explanation says before it refers to a log, which for a crash is its cause. */
    public static String beforeLogs(String text) {
        return SENTENCE.split(text, 2)[0];
    }

    /** In the directory of a cell, or of a failed attempt. Empty if the cell has a verdict, hung, or never ran. */
    public static Optional<Path> in(Path directory, CellRecord cell) {
        if (cell.status().isVerdict()
                || cell.status() == CellStatus.HUNG
                || !cell.status().isStarted()) {
            return Optional.empty();
        }
        return CANDIDATES.stream()
                .map(directory::resolve)
                .filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
                .findFirst();
    }
}
