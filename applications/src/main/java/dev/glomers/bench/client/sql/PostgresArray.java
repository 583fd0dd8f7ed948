package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.TextValues;
import dev.glomers.wire.Json;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;

/** Reads and writes PostgreSQL's text format of arrays, such as <code>{{1,2},{NULL,"a b"}}</code>. */
final class PostgresArray {
    private static final int MAX_DIMENSIONS = 6;
    private static final String NULL = "NULL";

    private final String text;
    private final Function<String, JsonNode> elements;
    private int at;

    private PostgresArray(String text, Function<String, JsonNode> elements) {
        this.text = text;
        this.elements = elements;
    }

    /** Empty for an array that begins with its bounds, as {@code [0:1]={7,8}} does, since a list cannot keep them. */
    static Optional<JsonNode> parse(String text, Function<String, JsonNode> elements) {
        PostgresArray reader = new PostgresArray(text, elements);
        if (!reader.skip('{')) {
            return Optional.empty();
        }
        JsonNode list = reader.list(1);
        if (reader.at < text.length()) {
            throw PostgresMessage.malformed();
        }
        return Optional.of(list);
    }

    /** @param hasJson whether the elements are JSON documents, so that a nested list is no further dimension */
    static String text(JsonNode list, boolean hasJson) {
        StringJoiner text = new StringJoiner(",", "{", "}");
        for (JsonNode element : list) {
            if (element.isNull()) {
                text.add(NULL);
            } else if (element.isArray() && !hasJson) {
                text.add(text(element, false));
            } else {
                String plain = hasJson ? Json.text(element) : TextValues.text(element);
                text.add('"' + plain.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
            }
        }
        return text.toString();
    }

    /** Reads what follows an opening brace. */
    private JsonNode list(int dimension) {
        ArrayNode list = Json.array();
        if (skip('}')) {
            return list;
        }
        do {
            if (dimension < MAX_DIMENSIONS && skip('{')) {
                list.add(list(dimension + 1));
            } else {
                list.add(skip('"') ? quoted() : unquoted());
            }
        } while (skip(','));
        if (!skip('}')) {
            throw PostgresMessage.malformed();
        }
        return list;
    }

    private JsonNode quoted() {
        StringBuilder element = new StringBuilder();
        while (!skip('"')) {
            skip('\\');
            if (at == text.length()) {
                throw PostgresMessage.malformed();
            }
            element.append(text.charAt(at++));
        }
        return elements.apply(element.toString());
    }

    private JsonNode unquoted() {
        int start = at;
        while (at < text.length() && text.charAt(at) != ',' && text.charAt(at) != '}') {
            at++;
        }
        String element = text.substring(start, at);
        return element.equals(NULL) ? NullNode.instance : elements.apply(element);
    }

    private boolean skip(char expected) {
        boolean isNext = at < text.length() && text.charAt(at) == expected;
        if (isNext) {
            at++;
        }
        return isNext;
    }
}
