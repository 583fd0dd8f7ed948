package dev.glomers.bench.sim.service;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.wire.Json;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * JSON values as in Maelstrom's services, which use Clojure's equality: {@code 1}, {@code "1"} and {@code 1.0} differ,
 * {@code 1.10} and {@code 1.1} are equal, a number with a point is a double, and a missing value is null. {@code -0.0}
 * equals {@code 0.0}, but is stored as it is.
 */
final class JsonValue {
    private JsonValue() {}

    /** The value that a service stores. */
    static JsonNode of(@Nullable JsonNode json) {
        return of(json, value -> value);
    }

    /** Converts a value so that {@code equals} works like Clojure's {@code =}. Used for keys. */
    static JsonNode comparable(@Nullable JsonNode json) {
        // Adding zero turns -0.0 into 0.0.
        return of(json, value -> value + 0.0);
    }

    static boolean areEqual(JsonNode one, @Nullable JsonNode other) {
        return comparable(one).equals(comparable(other));
    }

    private static JsonNode of(@Nullable JsonNode json, DoubleUnaryOperator normal) {
        if (json == null) {
            return NullNode.getInstance();
        }
        if (json.isNumber() && !json.isIntegralNumber()) {
            double value = json.doubleValue();
            // The number is too large for a double.
            return Double.isInfinite(value) ? json : DoubleNode.valueOf(normal.applyAsDouble(value));
        }
        if (json instanceof ArrayNode array) {
            ArrayNode copy = Json.array();
            array.forEach(element -> copy.add(of(element, normal)));
            return copy;
        }
        if (json instanceof ObjectNode object) {
            ObjectNode copy = Json.object();
            object.properties().forEach(entry -> copy.set(entry.getKey(), of(entry.getValue(), normal)));
            return copy;
        }
        return json;
    }

    /** Whether a value counts as true. As in Clojure, all values do except null and false. */
    static boolean isTruthy(@Nullable JsonNode json) {
        return json != null && !json.isNull() && !(json.isBoolean() && !json.booleanValue());
    }

    /** Formats a value like Clojure's {@code pr-str}. */
    static String printed(JsonNode json) {
        return switch (json.getNodeType()) {
            case NULL, MISSING -> "nil";
            case STRING -> Edn.write(json.stringValue());
            case NUMBER -> json.isDouble() ? Edn.write(json.doubleValue()) : json.toString();
            case ARRAY ->
                StreamSupport.stream(json.spliterator(), false)
                        .map(JsonValue::printed)
                        .collect(Collectors.joining(" ", "[", "]"));
            case OBJECT ->
                json.properties().stream()
                        .map(entry -> Edn.write(entry.getKey()) + " " + printed(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case BOOLEAN, BINARY, POJO -> json.toString();
        };
    }

    /**
     * Formats a value like Clojure's {@code str}: as {@link #printed}, but a string without quotes, and null as
     * nothing.
     */
    static String bare(JsonNode json) {
        return json.isString() ? json.stringValue() : json.isNull() ? "" : printed(json);
    }
}
