package dev.glomers.bench.check;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.EdnLimits;
import dev.glomers.checkers.edn.TextPosition;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.HistoryFile.HistoryText;
import dev.glomers.checkers.history.StoreFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads a history in JSON: an array of ops, or one op after another. As for elle-cli, the names of ops, types and steps
 * become keywords, and so do keys; those that are numbers, such as a bank's accounts, become numbers.
 *
 * @see <a href="https://github.com/ligurio/elle-cli">elle-cli</a>
 */
final class JsonHistory {
    /** The ops are read again as EDN, so they can't be nested more deeply than EDN. */
    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(EdnLimits.DEFAULT.maxDepth())
                            .build())
                    .build())
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private JsonHistory() {}

    /** @throws EdnException if the file has anything but ops */
    static HistoryText read(Path file, String name) throws IOException {
        StringBuilder edn = new StringBuilder();
        try (InputStream in = StoreFile.open(file);
                JsonParser parser = MAPPER.createParser(in)) {
            transcribe(parser, name, edn);
        } catch (JacksonException e) {
            throw new EdnException(new TextPosition(name, 1, 1), "JSON", e.getOriginalMessage());
        }
        return HistoryFile.readWithAssumptions(new StringReader(edn.toString()), name);
    }

    /** Writes the ops as EDN. Each op keeps its line, for messages. */
    private static void transcribe(JsonParser parser, String name, StringBuilder edn) {
        try {
            int line = 1;
            boolean isArray = parser.nextToken() == JsonToken.START_ARRAY;
            JsonToken token = isArray ? parser.nextToken() : parser.currentToken();
            for (; token != null && token != JsonToken.END_ARRAY; token = parser.nextToken()) {
                JsonNode op = MAPPER.readTree(parser);
                for (int last = parser.currentLocation().getLineNr(); line < last; line++) {
                    edn.append('\n');
                }
                write(op, "op", edn);
            }
        } catch (StreamConstraintsException e) {
            // These errors have no location, and their messages end with the name of a Java method.
            String limit = e.getOriginalMessage().replaceFirst(", from `.*`", "");
            throw new EdnException(position(name, parser.currentLocation()), "JSON within the parser's limits", limit);
        } catch (JacksonException e) {
            TokenStreamLocation location = Objects.requireNonNullElse(e.getLocation(), parser.currentLocation());
            throw new EdnException(position(name, location), "JSON", e.getOriginalMessage());
        }
    }

    private static TextPosition position(String name, TokenStreamLocation location) {
        return new TextPosition(name, location.getLineNr(), location.getColumnNr());
    }

    /**
     * @param role the key of a value of the op; {@code op} for the op, {@code step} for a step of a transaction, else
     *     empty
     */
    private static void write(JsonNode node, String role, StringBuilder edn) {
        if (node.isObject()) {
            boolean isTransaction = List.of("", "txn", "send", "poll").contains(name(node.path("f")));
            edn.append('{');
            node.properties().forEach(entry -> {
                String key = entry.getKey();
                boolean isKeyword = key.matches("[A-Za-z][\\w.?!*+-]*");
                edn.append(isKeyword ? ":" + key : key.matches("-?[0-9]{1,18}") ? key : Edn.write(key));
                boolean hasRole = role.equals("op") && (isTransaction || !key.equals("value"));
                write(entry.getValue(), hasRole ? key : "", edn.append(' '));
            });
            edn.append('}');
        } else if (node.isArray()) {
            edn.append('[');
            boolean hasSteps = role.equals("value") && node.path(0).path(0).isString();
            for (int i = 0; i < node.size(); i++) {
                write(node.path(i), hasSteps ? "step" : i == 0 && role.equals("step") ? "name" : "", edn);
            }
            edn.append(']');
        } else if (node.isString()) {
            boolean isKeyword = List.of("type", "f", "process", "name").contains(role);
            // Elle calls these steps r and w.
            String name = role.equals("name") ? name(node).replaceFirst("^(r)ead$|^(w)rite$", "$1$2") : name(node);
            edn.append(isKeyword ? ":" + name : Edn.write(node.stringValue()));
        } else {
            edn.append(node.isNull() ? "nil" : node.toString());
        }
        edn.append(' ');
    }

    /** A name as a keyword can have it. In Go and Rust, it may begin with a capital letter. */
    private static String name(JsonNode text) {
        String name = text.stringValue("").replaceFirst("^:", "").replaceAll("[^\\p{L}\\d_.?!*+<>=/-]+", "-");
        return name.matches("[A-Z].*") ? name.toLowerCase(Locale.ROOT) : name;
    }
}
