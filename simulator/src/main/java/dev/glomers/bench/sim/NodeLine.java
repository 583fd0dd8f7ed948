package dev.glomers.bench.sim;

import dev.glomers.checkers.text.WordTable;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads what a process printed to stdout, as Maelstrom 0.2.4 does: an unknown key beside the body is an error, but text
 * behind the message on its line is ignored, and the body may be empty or missing.
 *
 * <p>Maelstrom decodes stdout as UTF-8, and parses characters, not bytes. So a byte order mark and UTF-16 are errors,
 * and bytes that are not UTF-8 become U+FFFD. Control characters may be in strings.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/process.clj">maelstrom.process/parse-msg</a>
 * @see <a href="https://github.com/dakrone/cheshire/blob/5.13.0/src/cheshire/factory.clj">the options of its parser</a>
 */
public final class NodeLine {
    /** A line of this length does not count as a message, since it is far longer than any message of a workload. */
    public static final int MAX_BYTES = 16 << 20;

    private static final List<String> KEYS = List.of("src", "dest", "body", "id");
    private static final List<String> REQUIRED_KEYS = List.of("src", "dest");
    public static final String FORM = "{\"src\": ..., \"dest\": ..., \"body\": {...}}";
    private static final Pattern NEGATIVE_ZERO = Pattern.compile("-0[.eE]");

    /** Shorter lines in ASCII are first read in a faster way. */
    private static final int LONG_BYTES = 1 << 16;

    /** What Jackson adds for programmers: the name of a feature that would allow the mistake. */
    private static final Pattern FEATURE = Pattern.compile("(?s)(?:: enable |\\s*\\(not recognized as ).*");

    private static final Map<String, String> PRINTED_VALUES = WordTable.read(NodeLine.class, "printed.txt");

    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(500)
                            // A tree of empty arrays takes twenty times as much memory as its text.
                            .maxTokenCount(4_000_000)
                            .build())
                    .build())
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            // As in dev.glomers.wire.Json: numbers keep their digits.
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private NodeLine() {}

    /** Reads the message on a line. Passes on the text after the message, if there is any. */
    public static Message read(byte[] line, Consumer<String> trailingText) throws NodeMistake {
        if (line.length >= MAX_BYTES) {
            throw new NodeMistake(
                    "it printed " + (MAX_BYTES >> 20) + " MiB without a line break", "end each message with \\n", line);
        }
        JsonNode json = parse(line, trailingText);
        if (!(json instanceof ObjectNode envelope)) {
            throw notAnObject(json, line);
        }
        if (envelope.has("type") && !envelope.has("src") && !envelope.has("dest") && !envelope.has("body")) {
            throw new NodeMistake(
                    "it printed a body without src, dest and body around it",
                    "print messages of the form " + FORM,
                    line);
        }
        for (String key : envelope.propertyNames()) {
            if (!KEYS.contains(key)) {
                throw unknownKey(envelope, key, line);
            }
        }
        JsonNode id = envelope.get("id");
        if (id != null && !id.isIntegralNumber()) {
            throw new NodeMistake(
                    "it printed a message whose \"id\" is " + JsonKind.of(id) + ", not an integer",
                    "leave it out",
                    line);
        }
        return new Message(
                text(envelope, "src", "the node's own id", line),
                text(envelope, "dest", "the id of the receiver, which for a response is the src of the request", line),
                body(envelope.get("body"), line));
    }

    private static NodeMistake unknownKey(ObjectNode envelope, String key, byte[] line) {
        String message = "it printed a message with \"" + QuotedOutput.of(key) + "\"";
        List<String> missing =
                REQUIRED_KEYS.stream().filter(each -> !envelope.has(each)).toList();
        return missing.isEmpty()
                ? new NodeMistake(
                        message + " beside its body",
                        "move it into the body, since only src, dest, body and id may be beside it",
                        line)
                : new NodeMistake(
                        message + ", but without " + NodeNames.list(missing, missing.size()),
                        "print messages of the form " + FORM,
                        line);
    }

    /** Splits a line where Maelstrom does, which also ends lines with a carriage return. */
    static List<byte[]> split(byte[] line) {
        List<byte[]> lines = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < line.length; i++) {
            if (line[i] == '\r') {
                lines.add(Arrays.copyOfRange(line, from, i));
                from = i + 1;
            }
        }
        if (from < line.length || lines.isEmpty()) {
            lines.add(from == 0 ? line : Arrays.copyOfRange(line, from, line.length));
        }
        return lines;
    }

    private static boolean isShortAscii(byte[] line) {
        for (byte each : line) {
            if (each <= 0) {
                return false;
            }
        }
        return line.length < LONG_BYTES;
    }

    private static @Nullable JsonNode parse(byte[] line, Consumer<String> trailingText) throws NodeMistake {
        if (isShortAscii(line)) {
            try {
                return Json.read(line);
            } catch (IllegalArgumentException e) {
                // Maelstrom may accept it all the same, or this says what is wrong.
            }
        }
        String text = new String(line, StandardCharsets.UTF_8);
        if (text.startsWith("\uFEFF")) {
            throw new NodeMistake(
                    "it printed a byte order mark (U+FEFF) before a message, and Maelstrom does not read such a line",
                    "write UTF-8 without one (C#: Console.OutputEncoding = new UTF8Encoding(false))",
                    line);
        }
        try (JsonParser parser = MAPPER.createParser(text)) {
            JsonNode json = MAPPER.readTree(parser);
            if (!(json instanceof ObjectNode)) {
                return json;
            }
            int end = (int) parser.currentLocation().getCharOffset();
            String rest = text.substring(end);
            if (!rest.isBlank()) {
                trailingText.accept(QuotedOutput.of(rest.stripLeading()));
            }
            return text.contains("-0")
                            && NEGATIVE_ZERO.matcher(text).region(0, end).find()
                    ? withNegativeZeros(json, text.substring(0, end))
                    : json;
        } catch (UnexpectedEndOfInputException e) {
            throw new NodeMistake(
                    printed(line) + "incomplete JSON",
                    "print each message on one line, without line breaks in it (Python: json.dumps without indent;"
                            + " JavaScript: JSON.stringify)");
        } catch (StreamConstraintsException e) {
            String limit = e.getOriginalMessage().replaceFirst(", from `.*`", "");
            throw new NodeMistake(printed(line) + "beyond a limit of the JSON parser: " + limit, "");
        } catch (JacksonException e) {
            throw notJson(line, e.getOriginalMessage());
        } catch (NumberFormatException | ArithmeticException e) {
            // Jackson does not wrap these, which an exponent beyond an int causes.
            throw new NodeMistake("it printed a number with too large an exponent", "send it as a string", line);
        }
    }

    /** A BigDecimal has no -0.0. The reader of our nodes keeps it, but is stricter in other ways. */
    private static JsonNode withNegativeZeros(JsonNode read, String text) {
        try {
            return Json.parse(text);
        } catch (IllegalArgumentException e) {
            return read;
        }
    }

    private static String printed(byte[] line) {
        return "it printed \"" + QuotedOutput.of(line) + "\" to stdout, which is ";
    }

    private static NodeMistake notJson(byte[] line, String why) {
        String found = printed(line) + "not JSON";
        String text = QuotedOutput.of(line).strip();
        for (Map.Entry<String, String> value : PRINTED_VALUES.entrySet()) {
            if (Pattern.compile(value.getKey()).matcher(text).lookingAt()) {
                String[] kindAndFix = value.getValue().split(": ", 2);
                return new NodeMistake("it printed " + kindAndFix[0] + " instead of JSON", kindAndFix[1], line);
            }
        }
        if (new String(line, StandardCharsets.ISO_8859_1).indexOf('\0') >= 0) {
            return new NodeMistake(found + " in UTF-8", "write UTF-8, not UTF-16");
        }
        if (why.startsWith("Non-standard token")) {
            return new NodeMistake(
                    "it printed NaN or Infinity to stdout, which JSON does not have",
                    "send null instead, or a string",
                    line);
        }
        return text.startsWith("{")
                ? new NodeMistake(
                        found + ": " + QuotedOutput.of(FEATURE.matcher(why).replaceFirst(""), 160),
                        "write messages with a JSON library")
                : new NodeMistake(found, "print only messages to stdout, and all else to stderr");
    }

    private static NodeMistake notAnObject(@Nullable JsonNode json, byte[] line) {
        if (json == null || json.isMissingNode()) {
            return new NodeMistake(
                    "it printed a blank line to stdout, where each line must be a message",
                    "leave out the \\n in the string, since print adds a line break");
        }
        if (json.isString() && json.stringValue().strip().startsWith("{")) {
            return new NodeMistake(
                    "it printed a message that was encoded twice, so it is a JSON string", "encode it once", line);
        }
        return new NodeMistake(printed(line) + "JSON, but not an object", "print messages of the form " + FORM);
    }

    private static String text(ObjectNode envelope, String key, String meaning, byte[] line) throws NodeMistake {
        JsonNode value = envelope.get(key);
        if (value == null) {
            throw new NodeMistake("it printed a message without \"" + key + "\"", "set it to " + meaning, line);
        }
        if (!value.isString()) {
            throw new NodeMistake(
                    "it printed a message whose \"" + key + "\" is " + JsonKind.of(value) + ", not a string",
                    "set it to " + meaning,
                    line);
        }
        return value.stringValue();
    }

    private static ObjectNode body(@Nullable JsonNode body, byte[] line) throws NodeMistake {
        if (body instanceof ObjectNode object) {
            return object;
        }
        if (body == null
                || body.isNull()
                || (body.isArray() && body.isEmpty())
                || (body.isString() && body.stringValue().isEmpty())) {
            return Json.object();
        }
        boolean isTwice = body.isString() && body.stringValue().strip().startsWith("{");
        throw new NodeMistake(
                "it printed a message whose \"body\" is " + JsonKind.of(body) + ", not an object"
                        + (isTwice ? ": it was encoded twice" : ""),
                isTwice ? "encode only the whole message" : "print messages of the form " + FORM,
                line);
    }
}
