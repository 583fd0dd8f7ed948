package dev.glomers.bench.sim;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.glomers.wire.Json;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the JSON of most messages to the same tree as {@link Json#read}: objects, arrays, literals, integers, and ASCII
 * strings without escapes. A node's process has displaced the simulator from the CPU's caches before each message, so the
 * amount of code decides the cost, and Jackson runs much code to set up a parser.
 */
final class PlainJsonReader {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** These limits are within those of Jackson, and of a long. */
    private static final int MAX_DEPTH = 32;

    private static final int MAX_STRING_LENGTH = 10_000;
    private static final int MAX_DIGITS = 18;

    private final byte[] text;
    private int position;

    private PlainJsonReader(byte[] text) {
        this.text = text;
    }

    /** Returns null for any other text, whether it is valid JSON or not. So do the methods for its parts. */
    static @Nullable JsonNode read(byte[] text) {
        PlainJsonReader reader = new PlainJsonReader(text);
        JsonNode value = reader.value(0);
        return reader.position == text.length ? value : null;
    }

    /** Whether a character stands for itself in a string. */
    static boolean isPlain(int character) {
        return character >= ' ' && character <= '~' && character != '"' && character != '\\';
    }

    private @Nullable JsonNode value(int depth) {
        if (depth > MAX_DEPTH) {
            return null;
        }
        return switch (peek()) {
            case '{' -> object(depth);
            case '[' -> array(depth);
            case '"' -> {
                String string = string();
                yield string == null ? null : NODES.stringNode(string);
            }
            case 't' -> literal("true", NODES.booleanNode(true));
            case 'f' -> literal("false", NODES.booleanNode(false));
            case 'n' -> literal("null", NODES.nullNode());
            default -> integer();
        };
    }

    private @Nullable JsonNode object(int depth) {
        position++;
        ObjectNode object = NODES.objectNode();
        if (take('}')) {
            return object;
        }
        do {
            String key = string();
            JsonNode value = take(':') ? value(depth + 1) : null;
            if (key == null || value == null) {
                return null;
            }
            object.set(key, value);
        } while (take(','));
        return take('}') ? object : null;
    }

    private @Nullable JsonNode array(int depth) {
        position++;
        ArrayNode array = NODES.arrayNode();
        if (take(']')) {
            return array;
        }
        do {
            JsonNode element = value(depth + 1);
            if (element == null) {
                return null;
            }
            array.add(element);
        } while (take(','));
        return take(']') ? array : null;
    }

    private @Nullable String string() {
        if (!take('"')) {
            return null;
        }
        int begin = position;
        while (position < text.length && isPlain(text[position])) {
            position++;
        }
        int length = position - begin;
        return take('"') && length <= MAX_STRING_LENGTH ? new String(text, begin, length, ISO_8859_1) : null;
    }

    /** A fraction or an exponent stays unread, and so makes the caller give up. */
    private @Nullable JsonNode integer() {
        boolean isNegative = take('-');
        int begin = position;
        long magnitude = 0;
        while (position < text.length && text[position] >= '0' && text[position] <= '9') {
            magnitude = 10 * magnitude + text[position++] - '0';
        }
        int digits = position - begin;
        if (digits == 0 || digits > MAX_DIGITS || (text[begin] == '0' && (digits > 1 || isNegative))) {
            return null;
        }
        long number = isNegative ? -magnitude : magnitude;
        return number == (int) number ? NODES.numberNode((int) number) : NODES.numberNode(number);
    }

    private @Nullable JsonNode literal(String word, JsonNode value) {
        for (int i = 0; i < word.length(); i++) {
            if (position == text.length || text[position++] != word.charAt(i)) {
                return null;
            }
        }
        return value;
    }

    private boolean take(char expected) {
        boolean isNext = peek() == expected;
        position += isNext ? 1 : 0;
        return isNext;
    }

    /** Skips blanks, and returns the next byte, or 0 at the end. */
    private int peek() {
        while (position < text.length && text[position] == ' ') {
            position++;
        }
        return position < text.length ? text[position] : 0;
    }
}
