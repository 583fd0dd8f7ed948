package dev.glomers.checkers.text;

/**
 * Shortens texts that can have any length. Surrogate pairs stay whole. {@link Secrets} are masked before a text is cut,
 * since nobody could recognize their remains afterwards.
 */
public final class Cut {
    private Cut() {}

    /** The text, or its beginning and an ellipsis. */
    public static String at(String text, int length) {
        return at(text, length, "…");
    }

    /** The text, or its beginning and this ending. */
    public static String at(String text, int length, String ending) {
        if (text.length() <= length) {
            return text;
        }
        String masked = Secrets.mask(text);
        if (masked.length() <= length) {
            // The caller may have passed only the beginning of a longer text.
            return masked + ending;
        }
        int end = length > 0 && Character.isHighSurrogate(masked.charAt(length - 1)) ? length - 1 : length;
        return masked.substring(0, end) + ending;
    }

    /** The text, or its beginning and its whole length: {@code ab… (5000 characters)}. */
    public static String counted(String text, int length) {
        return at(text, length, "… (" + text.length() + " characters)");
    }

    /** The text, or its beginning and an ellipsis, which together have this length. */
    public static String within(String text, int length) {
        return text.length() <= length ? text : at(text, length - 1);
    }
}
