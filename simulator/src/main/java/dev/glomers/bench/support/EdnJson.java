package dev.glomers.bench.support;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Ratio;
import dev.glomers.checkers.edn.Tagged;
import dev.glomers.wire.Json;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keywords become their names, sets and lists arrays, fractions decimals, and records their fields. Keys that are no
 * texts become EDN.
 */
public final class EdnJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private EdnJson() {}

    public static JsonNode of(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            ObjectNode object = Json.object();
            map.forEach((key, each) -> object.set(name(key), of(each)));
            return object;
        }
        if (value instanceof Collection<?> items) {
            ArrayNode array = Json.array();
            items.forEach(each -> array.add(of(each)));
            return array;
        }
        if (value instanceof Tagged tagged) {
            return of(tagged.value());
        }
        if (value instanceof Number || value instanceof Ratio) {
            return number(value);
        }
        if (value instanceof Boolean isTrue) {
            return NODES.booleanNode(isTrue);
        }
        return value == null ? NODES.nullNode() : NODES.stringNode(name(value));
    }

    private static JsonNode number(Object value) {
        if (value instanceof Long || value instanceof Integer) {
            return NODES.numberNode(((Number) value).longValue());
        }
        if (value instanceof BigInteger big) {
            return NODES.numberNode(big);
        }
        if (value instanceof BigDecimal big) {
            return NODES.numberNode(big);
        }
        if (value instanceof Ratio ratio) {
            return NODES.numberNode(ratio.doubleValue());
        }
        double number = ((Number) value).doubleValue();
        return Double.isFinite(number)
                ? NODES.numberNode(value instanceof Float ? Double.parseDouble(value.toString()) : number)
                : NODES.stringNode(value.toString());
    }

    private static String name(@Nullable Object value) {
        return value instanceof Keyword keyword ? keyword.name() : Edn.display(value);
    }
}
