package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.TextValues;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;

/** Converts the values of PostgreSQL's columns to JSON, and parameters to its text format. Types are known by OIDs. */
final class PostgresValues {
    private static final int BOOLEAN = 16;
    private static final int BYTEA = 17;
    private static final int INT8 = 20;
    private static final int INT2 = 21;
    private static final int INT4 = 23;
    private static final int TEXT = 25;
    private static final int OID = 26;
    private static final int JSON = 114;
    private static final int FLOAT4 = 700;
    private static final int FLOAT8 = 701;
    private static final int NUMERIC = 1700;
    private static final int JSONB = 3802;

    /** The type of the elements, by the type of the array. Arrays of a user's types have no fixed OIDs. */
    private static final Map<Integer, Integer> ELEMENTS = Collections.unmodifiableMap(elements());

    private static final String HEX_PREFIX = "\\x";

    private PostgresValues() {}

    private static Map<Integer, Integer> elements() {
        Map<Integer, Integer> elements = new TreeMap<>();
        elements.put(1000, BOOLEAN);
        elements.put(1001, BYTEA);
        elements.put(1005, INT2);
        elements.put(1007, INT4);
        elements.put(1016, INT8);
        elements.put(1028, OID);
        elements.put(1021, FLOAT4);
        elements.put(1022, FLOAT8);
        elements.put(1231, NUMERIC);
        elements.put(199, JSON);
        elements.put(3807, JSONB);
        int[] ofStrings = {
            1002,
            1003,
            1009,
            1014,
            1015, // "char", name, text, char and varchar
            1115,
            1182,
            1183,
            1185,
            1187,
            1270, // dates, times and intervals
            651,
            1040,
            1041,
            2951 // cidr, macaddr, inet and uuid
        };
        for (int array : ofStrings) {
            elements.put(array, TEXT);
        }
        return elements;
    }

    static JsonNode json(SqlRows.Column column, byte[] bytes) {
        return TextValues.ofBytes(bytes, text -> json(column.type(), text));
    }

    private static JsonNode json(int type, String text) {
        Integer element = ELEMENTS.get(type);
        if (element != null) {
            return PostgresArray.parse(text, each -> json(element, each)).orElse(TextValues.ofString(text));
        }
        return switch (type) {
            case BOOLEAN ->
                text.equals("t") || text.equals("f")
                        ? BooleanNode.valueOf(text.equals("t"))
                        : TextValues.ofString(text);
            case BYTEA -> TextValues.ofString(text.startsWith(HEX_PREFIX) ? text : hexOfEscaped(text));
            case FLOAT4, FLOAT8 -> TextValues.ofFloat(text);
            case INT2, INT4, INT8, OID, NUMERIC, JSON, JSONB -> TextValues.ofJson(text);
            default -> TextValues.ofString(text);
        };
    }

    /** Converts from the format of {@code bytea_output = escape}, so that a value does not depend on that setting. */
    private static String hexOfEscaped(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int at = 0;
        while (at < text.length()) {
            if (text.charAt(at) != '\\') {
                bytes.write(text.charAt(at++));
            } else if (text.startsWith("\\\\", at)) {
                bytes.write('\\');
                at += 2;
            } else {
                bytes.write(octal(text, at + 1));
                at += 4;
            }
        }
        return HEX_PREFIX + HexFormat.of().formatHex(bytes.toByteArray());
    }

    private static int octal(String text, int start) {
        try {
            return Integer.parseUnsignedInt(text, start, Math.min(text.length(), start + 3), 8);
        } catch (NumberFormatException e) {
            throw PostgresMessage.malformed();
        }
    }

    /**
     * @param type the type that the server has inferred for the parameter, which only matters for a list
     * @return null for NULL
     */
    static byte @Nullable [] parameter(SqlValue value, int type) {
        if (value instanceof SqlValue.OfColumn read) {
            return read.bytes();
        }
        JsonNode json = ((SqlValue.OfJson) value).json();
        Integer element = ELEMENTS.get(type);
        if (json.isArray() && element != null) {
            return PostgresArray.text(json, element == JSON || element == JSONB).getBytes(StandardCharsets.UTF_8);
        }
        return json.isNull() ? null : TextValues.bytes(json);
    }
}
