package dev.glomers.checkers.edn;

import dev.glomers.checkers.text.Cut;

/**
 * The input is not valid EDN, is not what was expected, or exceeds the {@link EdnLimits}. The message can be shown to
 * users.
 */
public final class EdnException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    /** The length at which quoted input is cut: a token can be as long as the file. */
    static final int MAX_SHOWN = 100;

    private final transient TextPosition position;
    private final String expected;
    private final String found;

    /** @param expected such as {@code a value for the key :type} */
    public EdnException(TextPosition position, String expected, String found) {
        super(position + ": expected " + cut(expected) + ", found " + cut(found));
        this.position = position;
        this.expected = cut(expected);
        this.found = cut(found);
    }

    private static String cut(String text) {
        return text.length() <= MAX_SHOWN + MAX_SHOWN / 2 ? text : Cut.counted(text, MAX_SHOWN);
    }

    public TextPosition place() {
        return position;
    }

    public String expected() {
        return expected;
    }

    public String found() {
        return found;
    }
}
