package dev.glomers.bench.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.wire.Json;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes the output of threads that print messages at the same time. */
public final class InterleavedLines {
    /** Each message has this key once. Inside a string, its quotes would be escaped. */
    private static final Pattern DEST = Pattern.compile("[{,]\\s*\"dest\"\\s*:");

    private InterleavedLines() {}

    /**
     * Explains a line that is no message, if it has parts of two messages, or if it has the line break that two messages on
     * the line before it lack.
     */
    public static Optional<NodeMistake> mistake(byte[] previousLine, byte[] line) {
        String fix = "let one thread print at a time, with a lock around each message, its line break and the flush";
        if (new String(line, UTF_8).isBlank() && hasTrailingMessage(previousLine)) {
            return Optional.of(new NodeMistake(
                    "it printed two messages on one line and then a blank line, as threads do that print at the same time",
                    fix,
                    previousLine));
        }
        if (isBroken(line) && (countMessages(line) > 1 || hasTrailingMessage(previousLine))) {
            return Optional.of(new NodeMistake(
                    "it printed the parts of several messages in a mixed order, as threads do that print at the same time",
                    fix,
                    line));
        }
        return Optional.empty();
    }

    private static long countMessages(byte[] line) {
        return DEST.matcher(new String(line, UTF_8)).results().count();
    }

    private static boolean hasTrailingMessage(byte[] line) {
        boolean[] hasOne = new boolean[1];
        try {
            NodeLine.read(line, rest -> hasOne[0] = rest.startsWith("{"));
        } catch (NodeMistake e) {
            return false;
        }
        return hasOne[0];
    }

    /** A message may carry another one, so only a line that is not JSON at all shows a mix. */
    private static boolean isBroken(byte[] line) {
        try {
            Json.read(line);
            return false;
        } catch (IllegalArgumentException e) {
            return true;
        }
    }
}
