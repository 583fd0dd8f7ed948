package dev.glomers.bench.support.json;

import dev.glomers.bench.support.Nearest;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** A wrong value in a JSON document. The message begins with its key, such as {@code roles[0].launch}. */
public final class JsonMistake extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param key empty for the whole document */
    public JsonMistake(String key, String problem) {
        super((key.isEmpty() ? "" : key + ": ")
                + problem
                + (problem.endsWith("?") || problem.endsWith(".") ? "" : "."));
    }

    public static JsonMistake expected(String key, String what, JsonNode found) {
        return new JsonMistake(key, "expected " + what + ", found " + Json.shown(found));
    }

    /** @param name the last part of the key */
    public static JsonMistake unknownKey(String key, String name, List<String> known) {
        String hint = Nearest.hint(name, known);
        return new JsonMistake(
                key,
                "this key is unknown; " + (hint.isEmpty() ? "the keys here are " + String.join(", ", known) : hint));
    }

    /** Creates something from the value at a key, and adds that key to an IllegalArgumentException. */
    public static <T> T at(String key, Supplier<T> creation) {
        try {
            return creation.get();
        } catch (IllegalArgumentException e) {
            throw new JsonMistake(key, String.valueOf(e.getMessage()));
        }
    }
}
