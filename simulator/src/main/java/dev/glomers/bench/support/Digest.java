package dev.glomers.bench.support;

import org.apache.commons.codec.digest.DigestUtils;

/** Stands for a value that is too long or too private to be recorded. A mark tells it from a value that can be shown. */
public final class Digest {
    private static final String MARK = "#";
    private static final int LENGTH = 16;

    private Digest() {}

    /** The digest of a text with {@link PrivateChecksums} has a private part too. Only that part depends on them. */
    public static String of(String value) {
        String published = PrivateChecksums.published(value);
        String shown = marked(digits(published));
        if (!PrivateChecksums.areLeftOutOf(published)) {
            return shown;
        }
        String whole = shown + PrivateChecksums.mark(digits(value));
        return PrivateChecksums.areLeftOutOf(value) ? PrivateChecksums.published(whole) : whole;
    }

    /** The same digest, for a value that may contain a secret. */
    public static String asPrivate(String digest) {
        return marked(PrivateChecksums.mark(digest.substring(MARK.length())));
    }

    private static String digits(String value) {
        return DigestUtils.sha256Hex(value).substring(0, LENGTH);
    }

    /** The same form for a checksum that was computed in another way. */
    public static String marked(String checksum) {
        return MARK + checksum;
    }

    public static boolean isOne(String text) {
        return text.startsWith(MARK);
    }
}
