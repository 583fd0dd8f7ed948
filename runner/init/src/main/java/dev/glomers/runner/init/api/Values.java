package dev.glomers.runner.init.api;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** Converts JSON to the plain values of this package: strings, longs, decimals, booleans, lists and maps. */
public final class Values {
    private Values() {}

    /** Empty for null, which lists and maps also leave out. */
    public static Optional<Object> of(JsonNode node) {
        if (node.isObject()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            node.forEachEntry((name, field) -> of(field).ifPresent(value -> fields.put(name, value)));
            return Optional.of(fields);
        }
        if (node.isArray()) {
            return Optional.of(
                    node.valueStream().flatMap(item -> of(item).stream()).toList());
        }
        if (node.isIntegralNumber() && node.canConvertToLong()) {
            return Optional.of(node.longValue());
        }
        if (node.isBoolean()) {
            return Optional.of(node.booleanValue());
        }
        return node.isString() ? Optional.of(node.stringValue()) : number(node).map(Object.class::cast);
    }

    /** Empty unless it is a finite number. */
    static Optional<BigDecimal> number(JsonNode node) {
        return node.isNumber() ? node.decimalValueOpt() : Optional.empty();
    }

    /** The text of a string, a number or a boolean, and the empty string for anything else. */
    public static String text(JsonNode node) {
        return node.isString() || node.isNumber() || node.isBoolean() ? node.asString() : "";
    }

    /** The {@link #text} of each element of a list. */
    public static List<String> texts(JsonNode list) {
        return list.valueStream().map(Values::text).toList();
    }

    public static boolean isTrue(JsonNode node) {
        return text(node).equalsIgnoreCase("true");
    }

    /** The template of a workload that stands for exactly this text. */
    public static String literal(String text) {
        return text.replace("$", "$$");
    }

    /** Changes each string among the values of a map, at any depth. */
    public static Map<String, Object> withTexts(Map<?, ?> map, UnaryOperator<String> change) {
        Map<String, Object> changed = new LinkedHashMap<>();
        map.forEach((name, value) -> changed.put(name.toString(), changed(value, change)));
        return changed;
    }

    private static Object changed(Object value, UnaryOperator<String> change) {
        if (value instanceof Map<?, ?> map) {
            return withTexts(map, change);
        }
        if (value instanceof List<?> list) {
            return list.stream().map(item -> changed(item, change)).toList();
        }
        return value instanceof String text ? change.apply(text) : value;
    }
}
