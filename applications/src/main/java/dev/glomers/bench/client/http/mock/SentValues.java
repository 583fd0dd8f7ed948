package dev.glomers.bench.client.http.mock;

import dev.glomers.bench.support.EdnJson;
import dev.glomers.wire.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The values of the ops that clients have sent, so that the effects of mocks can be matched with them. Paths, queries
 * and forms have only strings, and many services pass ids on as strings. So the effect {@code "7"} belongs to the op
 * with the value 7.
 */
final class SentValues {
    private final Map<JsonNode, Object> exact = new LinkedHashMap<>();
    private final Map<Object, Object> ignoringTypes = new LinkedHashMap<>();

    void add(@Nullable Object value) {
        if (value != null) {
            JsonNode json = EdnJson.of(value);
            exact.putIfAbsent(json, value);
            ignoringTypes.putIfAbsent(withoutTypes(json), value);
        }
    }

    /** The value of the op that an effect belongs to, or the effect itself if no client has sent such a value. */
    @Nullable
    Object match(@Nullable Object effect) {
        if (effect == null) {
            return null;
        }
        JsonNode json = EdnJson.of(effect);
        return exact.containsKey(json) ? exact.get(json) : ignoringTypes.getOrDefault(withoutTypes(json), effect);
    }

    static boolean areEqualIgnoringTypes(@Nullable Object left, @Nullable Object right) {
        return withoutTypes(EdnJson.of(left)).equals(withoutTypes(EdnJson.of(right)));
    }

    /** The same structure, with a string for each scalar. */
    private static Object withoutTypes(JsonNode json) {
        if (json.isObject()) {
            Map<String, Object> fields = new TreeMap<>();
            json.forEachEntry((name, value) -> fields.put(name, withoutTypes(value)));
            return fields;
        }
        if (json.isArray()) {
            return json.valueStream().map(SentValues::withoutTypes).toList();
        }
        return json.isString() ? json.stringValue() : Json.text(json);
    }
}
