package dev.glomers.bench.sim;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Names the kind of a JSON value for errors: {@code a string}, or {@code missing}. */
public final class JsonKind {
    private JsonKind() {}

    public static String of(@Nullable JsonNode value) {
        if (value == null) {
            return "missing";
        }
        return switch (value.getNodeType()) {
            case STRING -> "a string";
            case NUMBER -> value.isIntegralNumber() ? "an integer" : "a number with a fraction";
            case BOOLEAN -> "a boolean";
            case ARRAY -> "an array";
            case OBJECT -> "an object";
            case NULL -> "null";
            case MISSING -> "missing";
            case BINARY, POJO -> throw new IllegalArgumentException("not a JSON value: " + value);
        };
    }
}
