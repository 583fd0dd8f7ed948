package dev.glomers.checkers.text;

import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The characters that a terminal obeys instead of showing: the C0 and C1 controls, such as ESC, BEL and CR, and those
 * that change the direction of text. Nodes, servers and files can put them into any text that Glomers prints.
 * Such a text can also quote {@link Secrets}, so the methods that escape it mask these first.
 */
public final class ControlCharacters {
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

    private ControlCharacters() {}

    /** Removes the sequences that set a colour or a style, which many programs also write to their logs. */
    public static String withoutColours(String text) {
        return text.indexOf('\u001b') < 0 ? text : COLOUR.matcher(text).replaceAll("");
    }

    /**
     * Writes each control character as a Unicode escape, except for line feeds and tabs. Strings of EDN and JSON have
     * the same escapes, so their values do not change.
     */
    public static String escaped(String text) {
        return replaced(Secrets.mask(text), false, UnaryOperator.identity());
    }

    /** Also escapes line feeds and tabs. {@code quoting} receives each escape, and returns the text to write for it. */
    public static String escapedOnOneLine(String text, UnaryOperator<String> quoting) {
        return replaced(Secrets.mask(text), true, quoting);
    }

    private static String replaced(String text, boolean isOneLine, UnaryOperator<String> quoting) {
        StringBuilder shown = new StringBuilder(0);
        int copied = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isControl(c) && (isOneLine || c != '\n' && c != '\t')) {
                shown.append(text, copied, i).append(quoting.apply(String.format(Locale.ROOT, "\\u%04x", (int) c)));
                copied = i + 1;
            }
        }
        return copied == 0 ? text : shown.append(text, copied, text.length()).toString();
    }

    private static boolean isControl(char c) {
        boolean isDirectionMark = c == 0x061c || c == 0x200e || c == 0x200f;
        boolean isEmbeddingOrIsolate = c >= 0x202a && c <= 0x202e || c >= 0x2066 && c <= 0x2069;
        return Character.isISOControl(c) || isDirectionMark || isEmbeddingOrIsolate;
    }
}
