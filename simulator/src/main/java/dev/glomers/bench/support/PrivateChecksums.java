package dev.glomers.bench.support;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Marks the checksums that must not be published. Whoever has the checksum of a weak password can find it by trying a
 * dictionary, and a salt does not prevent that. Such a checksum is written as {@code [private:be5f]}. A published file has
 * only {@code [private]}, and a raw file keeps the rest.
 */
public final class PrivateChecksums {
    private static final String LEFT_OUT = "[private]";
    private static final Pattern MARKED = Pattern.compile("\\[private:(\\p{XDigit}+)]");

    private PrivateChecksums() {}

    /** @param checksum hexadecimal digits */
    public static String mark(String checksum) {
        return "[private:" + checksum + "]";
    }

    /** The text without its private checksums. */
    public static String published(String text) {
        return text.contains("[private:") ? MARKED.matcher(text).replaceAll(LEFT_OUT) : text;
    }

    /** The digits of the private checksum in a text. */
    public static Optional<String> in(String text) {
        return MARKED.matcher(text).results().map(found -> found.group(1)).findFirst();
    }

    /** Whether the text comes from a published file, whose raw file is missing. */
    public static boolean areLeftOutOf(String text) {
        return text.contains(LEFT_OUT);
    }

    /** Whether two texts are equal, as far as both have their private checksums. */
    public static boolean mayBeEqual(String one, String other) {
        return one.equals(other) || one.equals(published(other)) || other.equals(published(one));
    }
}
