package dev.glomers.bench.client.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Cuts one direction of a connection into messages whose headers have their lengths. */
final class Frames {
    private static final int MAX_LENGTH = 64 << 20;

    private final StringBuilder rest = new StringBuilder();
    private final int headerLength;
    private final ToLongFunction<String> length;

    /** @param length that of a whole message, given its header */
    Frames(int headerLength, ToLongFunction<String> length) {
        this.headerLength = headerLength;
        this.length = length;
    }

    /** Returns the messages that these bytes complete, with their headers. */
    List<String> add(String payload) {
        rest.append(payload);
        List<String> messages = new ArrayList<>();
        int start = 0;
        while (rest.length() - start >= headerLength) {
            long size = length.applyAsLong(rest.substring(start, start + headerLength));
            if (size < headerLength || size > MAX_LENGTH) {
                throw new ConnectionReader.Unreadable(Traffic.UNKNOWN);
            }
            if (size > rest.length() - start) {
                break;
            }
            messages.add(rest.substring(start, start + (int) size));
            start += (int) size;
        }
        rest.delete(0, start);
        return messages;
    }

    static long littleEndian(String bytes, int start, int count) {
        long number = 0;
        for (int i = count - 1; i >= 0; i--) {
            number = number << 8 | bytes.charAt(start + i);
        }
        return number;
    }

    /** Reads four bytes. */
    static int bigEndian(String bytes, int start) {
        return Integer.reverseBytes((int) littleEndian(bytes, start, Integer.BYTES));
    }
}
