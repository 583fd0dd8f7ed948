package dev.glomers.checkers.edn;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.function.BooleanSupplier;

/** Reads an input character by character. Keeps track of the position, and of the limits of each value. */
final class CharSource {
    static final int END = -1;
    private static final int LENGTH = 1 << 16;
    /** Most ops have fewer characters. */
    private static final int MANY = 1 << 13;

    private final Reader reader;
    private final String name;
    private final EdnLimits limits;
    private int position;
    private int limit;
    private long remaining;
    private long bytes;
    private int line = 1;
    /** A 0 follows the characters that were read. */
    private final char[] buffer = new char[LENGTH + 1];

    private long bufferStart;
    /** The number of characters before the current line. */
    private long lineStart;

    CharSource(Reader reader, String name, EdnLimits limits) {
        this.reader = reader;
        this.name = name;
        this.limits = limits;
        beginValue();
    }

    final void beginValue() {
        remaining = limits.maxChars();
        bytes = 0;
    }

    /**
     * Adds to the estimated memory of the value: for a 64-bit JVM with compressed references, rather too high than too
     * low.
     */
    void use(long moreBytes) {
        bytes += moreBytes;
        if (bytes > limits.maxBytes()) {
            String expected = "a value that takes at most " + limits.maxBytes() + " bytes of memory";
            throw new EdnException(position(), expected, "a larger one");
        }
    }

    long usedBytes() {
        return bytes;
    }

    /** The next character, without taking it; or {@link #END}. */
    int peek() {
        if (position == limit && !refill()) {
            return END;
        }
        return buffer[position];
    }

    /** Takes the next character; or returns {@link #END}. */
    int next() {
        if (position == limit && !refill()) {
            return END;
        }
        if (remaining-- == 0) {
            String expected = "a value of at most " + limits.maxChars() + " characters";
            throw new EdnException(position(), expected, "a longer one");
        }
        char next = buffer[position++];
        if (next == '\n') {
            line++;
            lineStart = bufferStart + position;
        }
        return next;
    }

    TextPosition position() {
        return new TextPosition(name, line, (int) (bufferStart + position - lineStart) + 1);
    }

    /** Takes the next characters if they are a plain map, and if this can use it. */
    boolean take(PlainMap map, BooleanSupplier use) {
        if (limit - position < MANY) {
            refill();
        }
        int end = map.read(buffer, position);
        if (end < 0 || !use.getAsBoolean()) {
            return false;
        }
        position = end;
        return true;
    }

    /** Reads more, and keeps the characters that were not taken. Returns false if there are none. */
    private boolean refill() {
        bufferStart += position;
        limit -= position;
        System.arraycopy(buffer, position, buffer, 0, limit);
        position = 0;
        try {
            // Never reads 0 characters: the buffer has room.
            limit += Math.max(reader.read(buffer, limit, LENGTH - limit), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + name + ": " + e.getMessage(), e);
        }
        buffer[limit] = 0;
        return limit > 0;
    }
}
