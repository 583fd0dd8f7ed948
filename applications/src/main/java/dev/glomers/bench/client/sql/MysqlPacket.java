package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.DatabaseConnection;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A packet from a MySQL or MariaDB server, and the encoding of those to it. All numbers are little-endian. */
record MysqlPacket(int sequence, ByteBuffer body) {
    static final int OK = 0x00;
    static final int EOF = 0xfe;
    static final int ERROR = 0xff;

    private static final int NULL = 0xfb;

    /** A part of this length is followed by another, which may be empty. */
    private static final int MAX_PART_BYTES = 0xffffff;

    /** A row can also begin with the byte of an EOF packet, but is then at least this long. */
    private static final int MIN_LONG_ROW_BYTES = 9;

    /** @param sqlState empty for an error in place of the greeting */
    record ServerError(int code, String sqlState, String message) {
        boolean isIn(List<String> classes) {
            return classes.stream().anyMatch(sqlState::startsWith);
        }

        String text() {
            return message + " (error " + code + ")";
        }
    }

    static byte[] encode(int sequence, byte[] body) {
        int parts = parts(body.length);
        ByteBuffer packets =
                ByteBuffer.allocate(parts * Integer.BYTES + body.length).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < parts; i++) {
            int length = Math.min(MAX_PART_BYTES, body.length - i * MAX_PART_BYTES);
            packets.putInt(length | (sequence + i) << 24).put(body, i * MAX_PART_BYTES, length);
        }
        return packets.array();
    }

    /** How many sequence numbers a body of this length uses. */
    static int parts(int length) {
        return length / MAX_PART_BYTES + 1;
    }

    /** Joins the parts of a long packet. It has the sequence number of the last one. */
    static MysqlPacket decode(ByteBuffer input) {
        List<ByteBuffer> parts = new ArrayList<>();
        int header;
        do {
            header = Integer.reverseBytes(input.getInt());
            int length = header & MAX_PART_BYTES;
            if (length > input.remaining()) {
                throw new BufferUnderflowException();
            }
            parts.add(input.slice(input.position(), length));
            input.position(input.position() + length);
        } while ((header & MAX_PART_BYTES) == MAX_PART_BYTES);
        ByteBuffer body = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        if (body.capacity() == 0) {
            throw malformed();
        }
        parts.forEach(body::put);
        return new MysqlPacket(header >>> 24, body.flip());
    }

    static DatabaseConnection.MalformedException malformed() {
        return new DatabaseConnection.MalformedException("the response is not in MySQL's protocol");
    }

    /** The first byte. */
    int type() {
        return Byte.toUnsignedInt(body.get(0));
    }

    boolean isEof() {
        return type() == EOF && body.limit() < MIN_LONG_ROW_BYTES;
    }

    byte[] bytes(long count) {
        if (count < 0 || count > body.remaining()) {
            throw malformed();
        }
        byte[] bytes = new byte[(int) count];
        body.get(bytes);
        return bytes;
    }

    byte[] rest() {
        return bytes(body.remaining());
    }

    long integer(int size) {
        byte[] bytes = bytes(size);
        long number = 0;
        for (int i = size - 1; i >= 0; i--) {
            number = number << Byte.SIZE | Byte.toUnsignedInt(bytes[i]);
        }
        return number;
    }

    /** A length-encoded integer. */
    long count() {
        int first = (int) integer(1);
        return switch (first) {
            case 0xfc -> integer(2);
            case 0xfd -> integer(3);
            case 0xfe -> integer(8);
            case NULL, ERROR -> throw malformed();
            default -> first;
        };
    }

    /** A length-encoded string. */
    String text() {
        return new String(bytes(count()), StandardCharsets.UTF_8);
    }

    /** The next value of a row. */
    byte @Nullable [] value() {
        if (body.hasRemaining() && Byte.toUnsignedInt(body.get(body.position())) == NULL) {
            body.get();
            return null;
        }
        return bytes(count());
    }

    /** A string that ends with a null character, or with the packet. */
    String name() {
        StringBuilder name = new StringBuilder();
        for (long next; body.hasRemaining() && (next = integer(1)) != 0; ) {
            name.append((char) next);
        }
        return name.toString();
    }

    ServerError error() {
        bytes(1);
        int code = (int) integer(2);
        String text = new String(rest(), StandardCharsets.UTF_8);
        boolean hasState = text.startsWith("#") && text.length() >= 6;
        return new ServerError(code, hasState ? text.substring(1, 6) : "", hasState ? text.substring(6) : text);
    }
}
