package dev.glomers.bench.client.traffic;

import dev.glomers.wire.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decodes MongoDB's documents to JSON. A value for which JSON has no type becomes a string.
 *
 * @see <a href="https://bsonspec.org/spec.html">BSON</a>
 */
final class Bson {
    private static final int MAX_DEPTH = 200;

    private final String bytes;
    private int at;

    Bson(String bytes, int start) {
        this.bytes = bytes;
        this.at = start;
    }

    int position() {
        return at;
    }

    long number(int length) {
        return Frames.littleEndian(take(length), 0, length);
    }

    /** Reads a string that ends with a zero. */
    String name() {
        return string(bytes.indexOf('\0', at) + 1 - at);
    }

    ObjectNode document() {
        return document(0);
    }

    private ObjectNode document(int depth) {
        if (depth > MAX_DEPTH) {
            throw new ConnectionReader.Unreadable(Traffic.UNKNOWN);
        }
        ObjectNode document = Json.object();
        take(Integer.BYTES);
        for (int type = (int) number(1); type != 0; type = (int) number(1)) {
            String name = name();
            switch (type) {
                case 0x01 -> document.put(name, Double.longBitsToDouble(number(8)));
                case 0x02, 0x0d, 0x0e -> document.put(name, string((int) number(4)));
                case 0x03 -> document.set(name, document(depth + 1));
                case 0x04 -> document.putArray(name).addAll(document(depth + 1).values());
                case 0x05 -> document.put(name, hex((int) number(4) + 1)); // Binary data, after its subtype.
                case 0x06, 0x0a, 0x7f, 0xff -> document.putNull(name);
                case 0x07 -> document.put(name, hex(12)); // ObjectId
                case 0x08 -> document.put(name, number(1) != 0);
                case 0x09 -> document.put(name, Instant.ofEpochMilli(number(8)).toString());
                case 0x0b -> document.put(name, "/" + name() + "/" + name());
                case 0x10 -> document.put(name, (int) number(4));
                case 0x11, 0x12 -> document.put(name, number(8));
                case 0x13 -> document.put(name, hex(16)); // Decimal128
                default -> throw new ConnectionReader.Unreadable(Traffic.UNKNOWN);
            }
        }
        return document;
    }

    /** @param length includes the zero at its end */
    private String string(int length) {
        return take(length).substring(0, length - 1);
    }

    private String hex(int length) {
        return HexFormat.of().formatHex(take(length).getBytes(StandardCharsets.ISO_8859_1));
    }

    private String take(int length) {
        at += length;
        return bytes.substring(at - length, at);
    }
}
