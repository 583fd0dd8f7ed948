package dev.glomers.runner.experiment.openapi;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Puts values into requests, and finds values in responses. */
final class Templates {
    private static final int MAX_DEPTH = 4;

    private Templates() {}

    /** Replaces these variables, and keeps the others. A string that is one variable takes the type of its value. */
    static Object fill(Object template, Map<String, ?> variables) {
        if (template instanceof Map<?, ?> map) {
            Map<Object, Object> filled = new LinkedHashMap<>();
            map.forEach((key, value) -> filled.put(key, fill(value, variables)));
            return filled;
        }
        if (template instanceof List<?> list) {
            return list.stream().map(each -> fill(each, variables)).toList();
        }
        if (!(template instanceof String text)) {
            return template;
        }
        for (Map.Entry<String, ?> variable : variables.entrySet()) {
            if (text.equals(variable(variable.getKey()))) {
                return variable.getValue();
            }
            text = text.replace(variable(variable.getKey()), String.valueOf(variable.getValue()));
        }
        return text;
    }

    static String variable(String name) {
        return "${" + name + "}";
    }

    /** The variable for a place in the response. */
    static String reply(String place) {
        return variable(place.isEmpty() ? "reply" : "reply." + place);
    }

    /** The strings, whole numbers and booleans of a response by their places, the outermost first. */
    static Map<String, Object> places(JsonNode response) {
        Map<String, Object> places = new LinkedHashMap<>();
        Deque<Map.Entry<String, JsonNode>> open = new ArrayDeque<>(List.of(Map.entry("", response)));
        while (!open.isEmpty()) {
            String place = open.peek().getKey();
            JsonNode value = open.remove().getValue();
            String prefix = place.isEmpty() ? "" : place + ".";
            if (value.isString()) {
                places.put(place, value.stringValue());
            } else if (value.isBoolean()) {
                places.put(place, value.booleanValue());
            } else if (value.isIntegralNumber() && value.canConvertToLong()) {
                places.put(place, value.longValue());
            } else if (prefix.chars().filter(letter -> letter == '.').count() < MAX_DEPTH) {
                value.properties().stream()
                        .filter(field -> field.getKey().matches("[A-Za-z_][\\w-]*"))
                        .forEach(field -> open.add(Map.entry(prefix + field.getKey(), field.getValue())));
                for (int index = 0; value.isArray() && index < value.size(); index++) {
                    open.add(Map.entry(prefix + index, value.get(index)));
                }
            }
        }
        return places;
    }

    /** The last step of a place. */
    static String field(String place) {
        return place.substring(place.lastIndexOf('.') + 1);
    }

    /** All that precedes the last step of a place. */
    static String prefix(String place) {
        return place.substring(0, place.lastIndexOf('.') + 1);
    }
}
