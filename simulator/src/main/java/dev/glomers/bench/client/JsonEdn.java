package dev.glomers.bench.client;

import dev.glomers.checkers.edn.Keyword;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts JSON to EDN like Maelstrom's clients. */
public final class JsonEdn {
    /** A number with a greater exponent becomes infinite, since readers of EDN refuse it. */
    private static final int MAX_EXPONENT = 100_000;

    private JsonEdn() {}

    /** Converts a message's body. Its own keys become keywords, nested ones stay strings. */
    public static Map<Keyword, @Nullable Object> body(ObjectNode body) {
        Map<Keyword, @Nullable Object> map = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> entry : body.properties()) {
            map.put(Keyword.of(entry.getKey()), value(entry.getValue()));
        }
        return map;
    }

    /** Converts a value. The keys of objects stay strings. */
    public static @Nullable Object value(JsonNode node) {
        return value(node, JsonEdn::number);
    }

    /** Converts a value without rounding its decimals to doubles, since those of a database can have more digits. */
    public static @Nullable Object exactValue(JsonNode node) {
        return value(node, number -> number.isBigDecimal() ? number.decimalValue() : number(number));
    }

    private static @Nullable Object value(JsonNode node, Function<JsonNode, Object> numbers) {
        return switch (node.getNodeType()) {
            case NULL, MISSING -> null;
            case BOOLEAN -> node.booleanValue();
            case STRING -> node.stringValue();
            case NUMBER -> numbers.apply(node);
            case ARRAY -> {
                List<@Nullable Object> list = new ArrayList<>(node.size());
                for (JsonNode element : node) {
                    list.add(value(element, numbers));
                }
                yield list;
            }
            case OBJECT -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                for (Map.Entry<String, JsonNode> entry : node.properties()) {
                    map.put(entry.getKey(), value(entry.getValue(), numbers));
                }
                yield map;
            }
            case BINARY, POJO -> throw new IllegalArgumentException("not a JSON value: " + node);
        };
    }

    private static Object number(JsonNode node) {
        if (node.isDouble()) {
            return node.doubleValue();
        }
        if (!node.isIntegralNumber()) {
            // Numbers beyond the range of a double stay exact.
            BigDecimal exact = node.decimalValue();
            double value = exact.doubleValue();
            return Double.isInfinite(value) && exact.scale() >= -MAX_EXPONENT ? exact : (Object) value;
        }
        return node.canConvertToLong() ? (Object) node.longValue() : node.bigIntegerValue();
    }
}
