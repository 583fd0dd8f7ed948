package dev.glomers.checkers.text;

import java.util.List;
import java.util.stream.Collectors;

/** Lines within an explanation, such as a table, that must be neither folded nor joined. A margin marks them. */
public final class Listing {
    private static final String MARGIN = "│ ";

    private Listing() {}

    /** The sentences, and below them these lines. */
    public static String below(String sentences, List<String> lines) {
        return sentences
                + lines.stream()
                        .map(line -> "\n" + MARGIN + line.replaceAll("\\p{Cc}", " "))
                        .collect(Collectors.joining());
    }

    public static boolean isLine(String line) {
        return line.startsWith(MARGIN);
    }

    static boolean ends(String text) {
        return isLine(text.substring(text.lastIndexOf('\n') + 1));
    }

    /** The lines of a text's listing, without their margin. */
    public static List<String> in(String text) {
        return text.lines()
                .filter(Listing::isLine)
                .map(line -> line.substring(MARGIN.length()))
                .toList();
    }

    /** The rest of the text. */
    public static String without(String text) {
        return text.replaceAll("\n" + MARGIN + "[^\n]*", "");
    }
}
