package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.DatabaseConnection;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A message from a PostgreSQL server, and the encoding of those to it.
 *
 * @see <a href="https://www.postgresql.org/docs/current/protocol-message-formats.html">Message Formats</a>
 */
record PostgresMessage(char type, ByteBuffer body) {
    /** The types that a server can send. */
    private static final String TYPES = "123ACcDdEGHIKNnRSsTtVvWZ";

    /** An ErrorResponse. The session ends after one that is fatal. */
    record ServerError(String sqlState, boolean isFatal, String message) {
        boolean isIn(List<String> classes) {
            return classes.stream().anyMatch(sqlState::startsWith);
        }

        String text() {
            return message + " (SQLSTATE " + sqlState + ")";
        }
    }

    /** Builds the body of a message to the server. */
    static final class Builder {
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();

        Builder bytes(byte[] bytes) {
            body.writeBytes(bytes);
            return this;
        }

        Builder int16(int number) {
            return bytes(
                    ByteBuffer.allocate(Short.BYTES).putShort((short) number).array());
        }

        Builder int32(int number) {
            return bytes(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        }

        Builder string(String text) {
            return bytes((text + "\0").getBytes(StandardCharsets.UTF_8));
        }

        /** A value after its length. */
        Builder value(byte @Nullable [] value) {
            return value == null ? int32(-1) : int32(value.length).bytes(value);
        }

        /** @param type a letter; empty for the StartupMessage */
        byte[] as(String type) {
            return new Builder()
                    .bytes(type.getBytes(StandardCharsets.US_ASCII))
                    .int32(Integer.BYTES + body.size())
                    .bytes(build())
                    .build();
        }

        byte[] build() {
            return body.toByteArray();
        }
    }

    static PostgresMessage decode(ByteBuffer input) {
        char type = (char) input.get();
        int length = TYPES.indexOf(type) < 0 ? -1 : input.getInt() - Integer.BYTES;
        if (length < 0) {
            throw malformed();
        }
        if (length > input.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] body = new byte[length];
        input.get(body);
        return new PostgresMessage(type, ByteBuffer.wrap(body));
    }

    static DatabaseConnection.MalformedException malformed() {
        return new DatabaseConnection.MalformedException("the response is not in PostgreSQL's protocol");
    }

    byte[] bytes(int count) {
        if (count < 0 || count > body.remaining()) {
            throw malformed();
        }
        byte[] bytes = new byte[count];
        body.get(bytes);
        return bytes;
    }

    int int16() {
        return Short.toUnsignedInt(ByteBuffer.wrap(bytes(Short.BYTES)).getShort());
    }

    int int32() {
        return ByteBuffer.wrap(bytes(Integer.BYTES)).getInt();
    }

    String string() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (byte next = bytes(1)[0]; next != 0; next = bytes(1)[0]) {
            text.write(next);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    byte @Nullable [] value() {
        int length = int32();
        return length == -1 ? null : bytes(length);
    }

    String rest() {
        return new String(bytes(body.remaining()), StandardCharsets.UTF_8);
    }

    ServerError error() {
        Map<Character, String> fields = new TreeMap<>();
        for (String field = string(); !field.isEmpty(); field = string()) {
            fields.put(field.charAt(0), field.substring(1));
        }
        // Only the field V has the severity in English on every server.
        boolean isFatal = !"ERROR".equals(fields.getOrDefault('V', fields.get('S')));
        return new ServerError(fields.getOrDefault('C', ""), isFatal, fields.getOrDefault('M', ""));
    }
}
