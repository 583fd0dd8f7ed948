package dev.glomers.bench.client.database;

import dev.glomers.wire.Json;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BigIntegerNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Converts between the JSON values of a workload and the strings that databases exchange. */
public final class TextValues {
    /** The only field of the object that stands for bytes that are not UTF-8. No string could be told from a text. */
    private static final String HEX_BYTES = "hex-bytes";

    private static final Pattern HEX_DIGITS = Pattern.compile("[0-9a-f]++");

    /** MySQL's decimals have up to 65 digits. It reads a number with an exponent as a double. */
    private static final int MAX_PLAIN_SCALE = 65;

    /** A few characters of JSON could otherwise ask for a billion digits. */
    private static final int MAX_EXACT_SCALE = 1000;

    private TextValues() {}

    /** What is sent for a value. */
    public static byte[] bytes(JsonNode value) {
        JsonNode hex = value.path(HEX_BYTES);
        if (value.size() == 1 && hex.isString()) {
            String digits = hex.stringValue();
            if (digits.length() % 2 == 0 && HEX_DIGITS.matcher(digits).matches()) {
                return HexFormat.of().parseHex(digits);
            }
        }
        return text(value).getBytes(StandardCharsets.UTF_8);
    }

    public static String text(JsonNode value) {
        String text = value.isString() ? value.stringValue() : Json.text(value);
        if (value.isNumber() && text.contains("E")) {
            BigDecimal number = new BigDecimal(text).stripTrailingZeros();
            return Math.abs(number.scale()) <= MAX_PLAIN_SCALE ? number.toPlainString() : text;
        }
        return text;
    }

    /** Empty if the bytes are not UTF-8. */
    public static Optional<String> utf8(byte[] bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** @param ofText converts the bytes if they are UTF-8 */
    public static JsonNode ofBytes(byte[] bytes, Function<String, JsonNode> ofText) {
        return utf8(bytes)
                .map(ofText)
                .orElseGet(() -> Json.object().put(HEX_BYTES, HexFormat.of().formatHex(bytes)));
    }

    /** Whether {@link #bytes} may send something else for this value than its JSON. */
    public static boolean mayStandForBytes(JsonNode value) {
        return value.size() == 1 && value.has(HEX_BYTES);
    }

    public static JsonNode ofString(String text) {
        return StringNode.valueOf(text);
    }

    /** A floating-point number. NaN and the infinities stay strings. */
    public static JsonNode ofFloat(String text) {
        return parse(text)
                .map(json -> json.isBigDecimal()
                        ? DoubleNode.valueOf(json.decimalValue().doubleValue())
                        : json)
                .orElse(ofString(text));
    }

    /** A JSON document or an exact number. Any other text stays a string. */
    public static JsonNode ofJson(String text) {
        return parse(text).map(TextValues::withCanonicalNumbers).orElse(ofString(text));
    }

    /** An upper limit for the number of values in the JSON or in the array that the bytes may spell. */
    public static int maxValuesIn(byte[] bytes) {
        int start = 0;
        while (start < bytes.length && Character.isWhitespace(bytes[start])) {
            start++;
        }
        int count = 1;
        if (start < bytes.length && (bytes[start] == '[' || bytes[start] == '{')) {
            for (byte each : bytes) {
                count += each == ',' || each == '[' || each == '{' ? 1 : 0;
            }
        }
        return count;
    }

    private static Optional<JsonNode> parse(String text) {
        // The parser would skip a byte order mark, and take null characters as a sign of UTF-16.
        if (text.isBlank() || text.startsWith("\ufeff") || text.contains("\0")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static JsonNode withCanonicalNumbers(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(withCanonicalNumbers(field.getValue())));
        } else if (json instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, withCanonicalNumbers(array.get(i)));
            }
        }
        return json.isBigDecimal() ? canonical(json.decimalValue()) : json;
    }

    /** The fractions of a workload are doubles, so a decimal becomes one too, unless that would lose digits. */
    private static JsonNode canonical(BigDecimal number) {
        double rounded = number.doubleValue();
        if (Math.abs((long) number.scale()) > MAX_EXACT_SCALE
                || Double.isFinite(rounded) && BigDecimal.valueOf(rounded).compareTo(number) == 0) {
            return DoubleNode.valueOf(rounded);
        }
        BigDecimal exact = number.stripTrailingZeros();
        return exact.scale() <= 0 ? BigIntegerNode.valueOf(exact.toBigInteger()) : DecimalNode.valueOf(exact);
    }
}
