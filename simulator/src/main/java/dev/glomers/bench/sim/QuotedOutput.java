package dev.glomers.bench.sim;

import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Secrets;
import java.nio.charset.StandardCharsets;

/** Quotes the output of a node for messages. Shortens it, and removes secrets and control characters. */
public final class QuotedOutput {
    private static final int MAX_LENGTH = 120;

    private QuotedOutput() {}

    public static String of(byte[] line) {
        // A character takes up to 4 bytes.
        return of(new String(line, 0, Math.min(line.length, 4 * (MAX_LENGTH + 1)), StandardCharsets.UTF_8));
    }

    public static String of(String text) {
        return of(text, MAX_LENGTH);
    }

    public static String of(String text, int maxLength) {
        StringBuilder shown = new StringBuilder();
        Cut.at(Secrets.maskOutput(text), maxLength, "...").codePoints().forEach(c -> {
            switch (c) {
                case '\t' -> shown.append("\\t");
                case '\r' -> shown.append("\\r");
                case '\n' -> shown.append("\\n");
                default -> {
                    // Half a surrogate pair can't be written as UTF-8.
                    boolean isHalf = Character.getType(c) == Character.SURROGATE;
                    if (Character.isISOControl(c) || c == '\uFEFF' || isHalf) {
                        shown.append("\\u%04x".formatted(c));
                    } else {
                        shown.appendCodePoint(c);
                    }
                }
            }
        });
        return shown.toString();
    }
}
