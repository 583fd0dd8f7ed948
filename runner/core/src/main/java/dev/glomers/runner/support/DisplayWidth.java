package dev.glomers.runner.support;

import org.jline.utils.WCWidth;

/** The width of text on a terminal, by the tables of JLine. */
public final class DisplayWidth {
    private DisplayWidth() {}

    /** In columns: two for an ideograph or an emoji, none for a combining mark. */
    public static int width(String text) {
        return text.codePoints().map(DisplayWidth::width).sum();
    }

    private static int width(int letter) {
        return Math.max(0, WCWidth.wcwidth(letter));
    }

    /** Shortens the text to this number of columns, with an ellipsis. */
    public static String clipped(String text, int columns) {
        if (width(text) <= columns) {
            return text;
        }
        StringBuilder clipped = new StringBuilder();
        int left = columns - 1;
        for (int letter : text.codePoints().toArray()) {
            left -= width(letter);
            if (left < 0) {
                break;
            }
            clipped.appendCodePoint(letter);
        }
        return clipped.append('…').toString();
    }
}
