package dev.glomers.bench.support.yaml;

import dev.glomers.bench.support.WordWrap;

/**
 * A mistake or a warning at one location in a YAML file. {@link #toString} is the message for the user.
 *
 * @param file the file, as the user named it
 * @param key the key's path: {@code cases[2].options.node-count}; empty for the file as a whole
 * @param fix what to do; may be empty
 */
public record Problem(String file, Location at, String key, String found, String expected, String fix) {
    /** What was {@link #found} if the last part of the path is not allowed there. */
    public static final String UNKNOWN_KEY = "an unknown key";

    /** The width of the lines below the first, which fit into a terminal of 80 columns. */
    private static final int WIDTH = 78;

    /** A longer description of what is expected moves from the first line to the lines below. */
    private static final int MAX_INLINE_LENGTH = 160;

    /**
     * The first line has the location in the form that editors make clickable, and says what to do. The next ones list
     * what is allowed.
     */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(file);
        if (!at.equals(Location.WHOLE_FILE)) {
            text.append(':').append(at.line()).append(':').append(at.column());
        }
        text.append(':');
        if (!key.isEmpty()) {
            text.append(' ').append(key).append(':');
        }
        text.append(" found ").append(found);
        if (fix.isEmpty() && !expected.isEmpty() && expected.length() <= MAX_INLINE_LENGTH) {
            return text.append("; expected ").append(expected).toString();
        }
        text.append(fix.isEmpty() ? "" : "; ").append(fix);
        if (!expected.isEmpty()) {
            WordWrap.lines("expected " + expected, "    ", WIDTH)
                    .forEach(line -> text.append('\n').append(line));
        }
        return text.toString();
    }
}
