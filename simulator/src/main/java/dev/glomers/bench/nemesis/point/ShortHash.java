package dev.glomers.bench.nemesis.point;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/** A few letters that stand for a text, and are the same on every machine. Stored plans and scenarios contain them. */
public final class ShortHash {
    public static final int LENGTH = 4;
    private static final int LETTERS = 26;

    private ShortHash() {}

    public static String of(String text) {
        CRC32 checksum = new CRC32();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        StringBuilder letters = new StringBuilder();
        for (long rest = checksum.getValue(); letters.length() < LENGTH; rest /= LETTERS) {
            letters.append((char) ('a' + rest % LETTERS));
        }
        return letters.toString();
    }
}
