package dev.glomers.runner.init;

import dev.glomers.bench.client.template.ValuePath;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.wire.Json;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** JSON values as maps, lists and scalars. A <em>pointer</em> is the list of keys and indices that leads to a part. */
final class Trees {
    /** JSON's null. */
    static final Object NULL = JsonNodeFactory.instance.nullNode();

    private Trees() {}

    static Object of(JsonNode json) {
        if (json.isObject()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            json.forEachEntry((name, value) -> fields.put(name, of(value)));
            return fields;
        }
        return switch (json.getNodeType()) {
            case ARRAY -> json.valueStream().map(Trees::of).toList();
            case STRING -> json.stringValue();
            case BOOLEAN -> json.booleanValue();
            case NUMBER ->
                json.isIntegralNumber() && json.canConvertToLong() ? (Object) json.longValue() : json.numberValue();
            default -> NULL;
        };
    }

    static JsonNode json(Object tree) {
        if (tree instanceof Map) {
            ObjectNode object = Json.object();
            children(tree).forEach((name, value) -> object.set(name, json(value)));
            return object;
        }
        if (tree instanceof List<?> list) {
            return Json.array().addAll(list.stream().map(Trees::json).toList());
        }
        return EdnJson.of(tree.equals(NULL) ? null : tree);
    }

    static boolean isScalar(Object tree) {
        return !(tree instanceof Map || tree instanceof List);
    }

    /** A new map of the fields of a map, or of the elements of a list by their indices. */
    static Map<String, Object> children(@Nullable Object tree) {
        Map<String, Object> children = new LinkedHashMap<>();
        if (tree instanceof Map<?, ?> map) {
            map.forEach((name, value) -> children.put(name.toString(), value));
        } else if (tree instanceof List<?> list) {
            list.forEach(element -> children.put(String.valueOf(children.size()), element));
        }
        return children;
    }

    static Optional<Object> at(Object tree, List<String> pointer) {
        return pointer.isEmpty()
                ? Optional.of(tree)
                : Optional.ofNullable(children(tree).get(pointer.get(0)))
                        .flatMap(child -> at(child, pointer.subList(1, pointer.size())));
    }

    /** A copy with this value at a pointer, or without that pointer if the value is null. */
    static Object with(Object tree, List<String> pointer, @Nullable Object value) {
        Map<String, Object> children = children(tree);
        List<String> rest = pointer.subList(1, pointer.size());
        children.compute(
                pointer.get(0),
                (name, old) -> rest.isEmpty() ? value : with(old == null ? Map.of() : old, rest, value));
        return tree instanceof List ? List.copyOf(children.values()) : children;
    }

    static Object mapTexts(Object tree, Function<String, Object> change) {
        if (isScalar(tree)) {
            return tree instanceof String text ? change.apply(text) : tree;
        }
        Map<String, Object> children = children(tree);
        children.replaceAll((name, child) -> mapTexts(child, change));
        return tree instanceof List ? List.copyOf(children.values()) : children;
    }

    /** All parts by their pointers, the outermost first. */
    static Map<List<String>, Object> parts(Object tree) {
        Map<List<String>, Object> parts = new LinkedHashMap<>();
        Deque<Map.Entry<List<String>, Object>> open = new ArrayDeque<>(List.of(Map.entry(List.of(), tree)));
        while (!open.isEmpty()) {
            Map.Entry<List<String>, Object> part = open.remove();
            parts.put(part.getKey(), part.getValue());
            children(part.getValue()).forEach((name, child) -> open.add(Map.entry(below(part.getKey(), name), child)));
        }
        return parts;
    }

    static Map<List<String>, Object> scalars(Object tree) {
        Map<List<String>, Object> scalars = parts(tree);
        scalars.values().removeIf(part -> !isScalar(part) || part.equals(NULL));
        return scalars;
    }

    static List<String> below(List<String> pointer, String step) {
        return Stream.concat(pointer.stream(), Stream.of(step)).toList();
    }

    /** The last step of a pointer that is no index; empty if there is none. */
    static String field(List<String> pointer) {
        return pointer.stream().filter(step -> !ValuePath.isIndex(step)).reduce("", (outer, inner) -> inner);
    }
}
