package dev.glomers.bench.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes and reads words as a POSIX shell does, for commands that users paste, and for those that they write in quotes.
 */
public final class ShellWords {
    private static final Pattern HARMLESS = Pattern.compile("[A-Za-z0-9_./:=,@%+-]+");
    private static final String HOME = "~/";

    private ShellWords() {}

    /** Joins arguments into a line that can be pasted into a shell. */
    public static String join(List<String> argv) {
        return argv.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
    }

    /** A word that can be pasted into a shell, whatever characters it has. */
    public static String quoted(Object word) {
        String text = word.toString();
        return HARMLESS.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Knows quotes, backslashes and {@code ~/}, but neither variables nor wildcards. Empty if a quote does not end. */
    public static Optional<List<String>> split(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean isWord = false;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            boolean escapes = c == '\\'
                    && i + 1 < line.length()
                    && (quote == 0 || quote == '"' && "\"\\$`".indexOf(line.charAt(i + 1)) >= 0);
            if (escapes) {
                word.append(line.charAt(++i));
                isWord = true;
            } else if (quote != 0 && c == quote) {
                quote = 0;
            } else if (quote != 0) {
                word.append(c);
            } else if (c == '\'' || c == '"') {
                quote = c;
                isWord = true;
            } else if (Character.isWhitespace(c)) {
                if (isWord) {
                    words.add(word.toString());
                }
                word.setLength(0);
                isWord = false;
            } else if (!isWord && line.startsWith(HOME, i)) {
                word.append(withHome(HOME));
                isWord = true;
                i++;
            } else {
                word.append(c);
                isWord = true;
            }
        }
        if (isWord) {
            words.add(word.toString());
        }
        return quote == 0 ? Optional.of(List.copyOf(words)) : Optional.empty();
    }

    /**
     * Replaces {@code ~/} at the beginning. A shell does not do this in quotes and after {@code =}, and nobody does it
     * in a file.
     */
    public static String withHome(String path) {
        String home = Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home", ""));
        return path.startsWith(HOME) && !home.isEmpty()
                ? home + (home.endsWith("/") ? "" : "/") + path.substring(HOME.length())
                : path;
    }

    /** A fix for a path with {@code ~ann/}, which only a shell replaces. */
    public static Optional<String> fixForTilde(String path) {
        int tilde = path.startsWith("~") ? 0 : path.indexOf("/~") + 1;
        return path.startsWith("~", tilde)
                ? Optional.of("write the whole path instead of "
                        + path.substring(tilde).split("/", 2)[0]
                        + ", which only a shell replaces, and not in quotes or after =")
                : Optional.empty();
    }
}
