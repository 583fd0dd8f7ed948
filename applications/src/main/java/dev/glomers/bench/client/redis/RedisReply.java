package dev.glomers.bench.client.redis;

import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.client.database.TextValues;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A reply in RESP2.
 *
 * @param bytes the string, the digits or the error
 * @param elements those of an array
 */
record RedisReply(Kind kind, byte[] bytes, List<RedisReply> elements) {
    private static final int MAX_DEPTH = 100;
    /** A line is searched for its end each time that a part of it arrives. */
    private static final int MAX_LINE_BYTES = 64 << 10;

    private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,19}");
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,9}");

    enum Kind {
        STATUS,
        ERROR,
        INTEGER,
        STRING,
        NIL,
        ARRAY
    }

    /** A reply without the elements that follow it. */
    private record Head(Kind kind, byte[] bytes, int elements) {}

    /** The first line of a reply. It may arrive in many pieces, so the search for its end goes on where it stopped. */
    private static final class FirstLine {
        private int length;

        byte[] read(ByteBuffer input) {
            while (length < input.remaining() && input.get(input.position() + length) != '\r') {
                if (++length > MAX_LINE_BYTES) {
                    throw malformed();
                }
            }
            return line(input, length);
        }
    }

    /** Reads an array element by element, so that a long one is not decoded again whenever a part of it arrives. */
    static void read(DatabaseConnection connection, Consumer<RedisReply> next) {
        read(connection, 0, next);
    }

    private static void read(DatabaseConnection connection, int depth, Consumer<RedisReply> next) {
        if (depth > MAX_DEPTH) {
            throw malformed();
        }
        FirstLine first = new FirstLine();
        connection.read(input -> decode(input, first), head -> {
            connection.countValues(TextValues.maxValuesIn(head.bytes));
            new RedisReply(head.kind, head.bytes, new ArrayList<>()).fill(connection, depth, head.elements, next);
        });
    }

    private void fill(DatabaseConnection connection, int depth, int size, Consumer<RedisReply> next) {
        if (elements.size() == size) {
            next.accept(this);
        } else {
            read(connection, depth + 1, element -> {
                elements.add(element);
                fill(connection, depth, size, next);
            });
        }
    }

    String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** The first error in the reply, which may be an element of an array. */
    Optional<String> error() {
        return kind == Kind.ERROR
                ? Optional.of(text())
                : elements.stream()
                        .map(RedisReply::error)
                        .flatMap(Optional::stream)
                        .findFirst();
    }

    private static Head decode(ByteBuffer input, FirstLine first) {
        return switch (input.get()) {
            case '+' -> new Head(Kind.STATUS, first.read(input), 0);
            case '-' -> new Head(Kind.ERROR, first.read(input), 0);
            case ':' -> integer(first.read(input));
            case '$' -> sized(Kind.STRING, first.read(input), input);
            case '*' -> sized(Kind.ARRAY, first.read(input), input);
            default -> throw malformed();
        };
    }

    private static Head integer(byte[] digits) {
        if (!INTEGER.matcher(new String(digits, StandardCharsets.US_ASCII)).matches()) {
            throw malformed();
        }
        return new Head(Kind.INTEGER, digits, 0);
    }

    private static Head sized(Kind kind, byte[] size, ByteBuffer input) {
        String digits = new String(size, StandardCharsets.US_ASCII);
        if (digits.equals("-1")) {
            return new Head(Kind.NIL, new byte[0], 0);
        }
        if (!LENGTH.matcher(digits).matches()) {
            throw malformed();
        }
        int length = Integer.parseInt(digits);
        return kind == Kind.ARRAY ? new Head(kind, new byte[0], length) : new Head(kind, line(input, length), 0);
    }

    private static byte[] line(ByteBuffer input, int length) {
        if (length + 2 > input.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        if (input.get(bytes).get() != '\r' || input.get() != '\n') {
            throw malformed();
        }
        return bytes;
    }

    static DatabaseConnection.MalformedException malformed() {
        return new DatabaseConnection.MalformedException("the response is not in the protocol of Redis");
    }
}
