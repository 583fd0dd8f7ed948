package dev.glomers.bench.support;

import org.apache.commons.codec.digest.DigestUtils;

/** Stands for a value that is too long or too private to be recorded. A mark tells it from a value that can be shown. */
public final class Digest {
    private static final String MARK = "#";
    private static final int LENGTH = 16;

    private Digest() {}

    public static String of(String value) {
        return marked(DigestUtils.sha256Hex(value).substring(0, LENGTH));
    }

    /** The same form for a checksum that was computed in another way. */
    public static String marked(String checksum) {
        return MARK + checksum;
    }

    public static boolean isOne(String text) {
        return text.startsWith(MARK);
    }
}
