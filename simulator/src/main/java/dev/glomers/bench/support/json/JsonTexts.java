package dev.glomers.bench.support.json;

import java.util.List;
import java.util.function.BinaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Changes the strings in a tree of JSON. */
public final class JsonTexts {
    private JsonTexts() {}

    /** Converts all strings below a key, if the parent has it. The conversion gets the nearest key, and the string. */
    public static void replace(JsonNode parent, String key, BinaryOperator<String> conversion) {
        if (parent instanceof ObjectNode object && object.has(key)) {
            object.set(key, converted(key, object.path(key), conversion));
        }
    }

    private static JsonNode converted(String key, JsonNode value, BinaryOperator<String> conversion) {
        if (value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, converted(key, array.get(i), conversion));
            }
        }
        List.copyOf(value.propertyNames()).forEach(name -> replace(value, name, conversion));
        return value.isString() ? StringNode.valueOf(conversion.apply(key, value.stringValue())) : value;
    }
}
