package dev.glomers.bench.client;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.wire.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The schema of a field in a message. Describes itself and errors like Prismatic's schema library, which Maelstrom
 * uses.
 *
 * @param description {@code Int}, {@code (eq "read_ok")}, {@code [Any]}
 * @param explanation the description within an {@link #either}
 * @param matches whether a value is correct
 * @param error what is wrong with another value: {@code (not (integer? "a"))}
 * @param selection the part of a correct value that is the result of an op
 * @param isConstant whether only one value is correct, which is then no part of a result
 */
public record Schema(
        Object description,
        Object explanation,
        Predicate<JsonNode> matches,
        Function<JsonNode, Object> error,
        UnaryOperator<JsonNode> selection,
        boolean isConstant) {
    /** Any JSON value, also null. */
    public static final Schema ANY = scalar(Symbol.of("Any"), value -> true, Symbol.of("any?"));

    public static final Schema INT = scalar(Symbol.of("Int"), JsonNode::isIntegralNumber, Symbol.of("integer?"));
    public static final Schema TEXT = scalar(
            Symbol.of("java.lang.String"), JsonNode::isString, Symbol.of("instance?"), Symbol.of("java.lang.String"));
    public static final Schema NUMBER = scalar(Symbol.of("Num"), JsonNode::isNumber, Symbol.of("number?"));
    public static final Schema BOOLEAN = scalar(Symbol.of("Bool"), JsonNode::isBoolean, Symbol.of("boolean?"));

    private Schema(
            Object description, Object explanation, Predicate<JsonNode> matches, Function<JsonNode, Object> error) {
        this(description, explanation, matches, error, UnaryOperator.identity(), false);
    }

    private Schema(Object description, Predicate<JsonNode> matches, Function<JsonNode, Object> error) {
        this(description, description, matches, error);
    }

    public Optional<Object> problem(JsonNode value) {
        return matches.test(value) ? Optional.empty() : Optional.of(error.apply(value));
    }

    /** A loop, since each reply is checked, and a stream takes many times as long. */
    private boolean matchesAll(JsonNode values) {
        for (JsonNode value : values) {
            if (!matches.test(value)) {
                return false;
            }
        }
        return true;
    }

    /** The problem, or nil if there is none, as it stands among the problems of other elements. */
    private Object problemOrNil(JsonNode value) {
        return problem(value).orElse(Symbol.of("nil"));
    }

    /** @param predicate how an error calls it, without the value: {@code = "read_ok"} */
    private static Schema scalar(Object description, Predicate<JsonNode> matches, Object... predicate) {
        return new Schema(description, matches, value -> not(List.of(predicate), valueName(value)));
    }

    public static Schema exactly(String text) {
        Predicate<JsonNode> matches =
                value -> value.isString() && value.stringValue().equals(text);
        return scalar(EdnList.of(Symbol.of("eq"), text), matches, Symbol.of("="), text);
    }

    /**
     * Only this scalar. Numbers are compared by their value, and a string may have white space around it, as text
     * bodies do.
     */
    public static Schema constant(JsonNode expected) {
        Predicate<JsonNode> matches = value -> {
            if (value.isNumber() && expected.isNumber()) {
                return value.isIntegralNumber() && expected.isIntegralNumber()
                        ? value.bigIntegerValue().equals(expected.bigIntegerValue())
                        : ((Number) Objects.requireNonNull(JsonEdn.value(value))).doubleValue()
                                == expected.doubleValue();
            }
            return value.isString() && expected.isString()
                    ? value.stringValue().strip().equals(expected.stringValue().strip())
                    : value.equals(expected);
        };
        Object shown = Objects.requireNonNullElse(JsonEdn.value(expected), Symbol.of("nil"));
        Schema schema = scalar(EdnList.of(Symbol.of("eq"), shown), matches, Symbol.of("="), shown);
        return new Schema(
                schema.description, schema.explanation, matches, schema.error, UnaryOperator.identity(), true);
    }

    public static Schema nullable(Schema schema) {
        return new Schema(
                EdnList.of(Symbol.of("maybe"), schema.description),
                value -> value.isNull() || schema.matches.test(value),
                schema.error);
    }

    /**
     * An object that has these fields, and perhaps others. A single field that is no constant can also describe a map
     * with any keys, as {@code {account: int}} does. That applies to an object that does not have this field.
     */
    public static Schema objectOrMap(Map<String, Schema> fields) {
        Schema object = objectOf(fields);
        Map.Entry<String, Schema> first = fields.entrySet().iterator().next();
        if (fields.size() > 1 || first.getValue().isConstant) {
            return object;
        }
        Schema map = mapOf(first.getKey(), first.getValue());
        Function<JsonNode, Schema> applicable = json -> json.has(first.getKey()) ? object : map;
        return new Schema(
                map.description,
                json -> applicable.apply(json).matches.test(json),
                json -> applicable.apply(json).error.apply(json));
    }

    private static Schema objectOf(Map<String, Schema> fields) {
        Map<String, Object> description = new LinkedHashMap<>();
        fields.forEach((name, field) -> description.put(name, field.description));
        Function<JsonNode, Map<String, Object>> problems = json -> {
            Map<String, Object> found = new LinkedHashMap<>();
            fields.forEach((name, field) -> {
                if (json.has(name)) {
                    field.problem(json.path(name)).ifPresent(problem -> found.put(name, problem));
                } else {
                    found.put(name, Symbol.of("missing-required-key"));
                }
            });
            return found;
        };
        return new Schema(
                description,
                json -> json.isObject() && problems.apply(json).isEmpty(),
                json -> json.isObject() ? problems.apply(json) : not("map?", valueName(json)));
    }

    /** An array of objects. The result has the only field of each element, or all of these fields. */
    public static Schema listOfObjects(Map<String, Schema> fields) {
        Schema list = listOf(objectOrMap(fields));
        UnaryOperator<JsonNode> selection = json -> {
            ArrayNode elements = Json.array();
            for (JsonNode element : json) {
                ObjectNode selected = select(fields, element);
                // Nothing is selected from a map with any keys.
                elements.add(
                        selected.isEmpty()
                                ? element
                                : selected.size() == 1 ? selected.iterator().next() : selected);
            }
            return json.isArray() ? elements : json;
        };
        return new Schema(list.description, list.explanation, list.matches, list.error, selection, false);
    }

    /** The value of the only field, or a map of several. If all fields are constants, the result is what was sent. */
    public static @Nullable Object result(Map<String, Schema> fields, JsonNode body, @Nullable Object sent) {
        if (fields.values().stream().allMatch(Schema::isConstant)) {
            return sent;
        }
        if (!body.isObject()) {
            return null;
        }
        ObjectNode selected = select(fields, body);
        return selected.size() == 1 ? JsonEdn.value(selected.iterator().next()) : JsonEdn.body(selected);
    }

    /** The fields of an object that belong to a result: those that have a schema, and are not constant. */
    private static ObjectNode select(Map<String, Schema> fields, JsonNode object) {
        ObjectNode selected = Json.object();
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            Schema schema = fields.get(field.getKey());
            if (schema != null && !schema.isConstant) {
                selected.set(field.getKey(), schema.selection.apply(field.getValue()));
            }
        }
        return selected;
    }

    /** An array of any length. Null counts as an empty array. */
    public static Schema listOf(Schema element) {
        return new Schema(
                List.of(element.description),
                value -> isList(value) && element.matchesAll(value),
                value -> isList(value)
                        ? value.valueStream().map(element::problemOrNil).toList()
                        : not("sequential?", valueName(value)));
    }

    /** An array of exactly these elements. Null counts as an empty array. */
    public static Schema tuple(Element... elements) {
        List<Object> descriptions = new ArrayList<>();
        List<Object> explanations = new ArrayList<>();
        List<Schema> named = new ArrayList<>();
        for (Element each : elements) {
            // The schema library prints the element as a record.
            descriptions.add(Edn.map("schema", each.shape.description, "optional?", false, "name", each.name));
            explanations.add(EdnList.of(Symbol.of("one"), each.shape.explanation, each.name));
            named.add(named(each.name, each.shape));
        }
        Predicate<JsonNode> matches = value -> {
            boolean isCorrect = isList(value) && value.size() == elements.length;
            for (int i = 0; isCorrect && i < elements.length; i++) {
                isCorrect = elements[i].shape.matches.test(value.path(i));
            }
            return isCorrect;
        };
        return new Schema(descriptions, explanations, matches, value -> {
            if (!isList(value)) {
                return not("sequential?", valueName(value));
            }
            List<Object> problems = new ArrayList<>();
            for (int i = 0; i < elements.length; i++) {
                boolean isThere = i < value.size();
                problems.add(isThere ? named.get(i).problemOrNil(value.path(i)) : not("present?", elements[i].name));
            }
            if (value.size() > elements.length) {
                problems.add(not("has-extra-elts?", (long) (value.size() - elements.length)));
            }
            return problems;
        });
    }

    /** An element of a tuple, and its name in errors. */
    public record Element(String name, Schema shape) {}

    public static Schema either(Schema... choices) {
        List<Object> description = new ArrayList<>(List.of(Symbol.of("either")));
        Arrays.stream(choices).map(Schema::explanation).forEach(description::add);
        return new Schema(
                EdnList.copyOf(description),
                value -> Arrays.stream(choices).anyMatch(choice -> choice.matches.test(value)),
                value -> not("some-matching-either-clause?", valueName(value)));
    }

    /** An object with these values. The description names the keys. */
    public static Schema mapOf(String key, Schema value) {
        Predicate<JsonNode> matches = json -> json.isObject() && value.matchesAll(json);
        return new Schema(Map.of(wrap(Symbol.of("Str"), key), value.description), matches, json -> {
            if (!json.isObject()) {
                return not("map?", valueName(json));
            }
            Map<String, Object> problems = new LinkedHashMap<>();
            json.forEachEntry((name, each) -> value.problem(each).ifPresent(problem -> problems.put(name, problem)));
            return problems;
        });
    }

    /** The same schema, with a name in descriptions and errors. */
    public static Schema named(String name, Schema shape) {
        return new Schema(wrap(shape.description, name), shape.matches, value -> wrap(shape.error.apply(value), name));
    }

    /** {@code (not (predicate value))}. */
    private static Object not(String predicate, Object value) {
        return not(List.of(Symbol.of(predicate)), value);
    }

    private static Object not(List<Object> predicate, Object value) {
        List<Object> call = new ArrayList<>(predicate);
        call.add(value);
        return EdnList.of(Symbol.of("not"), EdnList.copyOf(call));
    }

    /** {@code (named what name)}. */
    private static EdnList wrap(Object what, String name) {
        return EdnList.of(Symbol.of("named"), what, name);
    }

    private static boolean isList(JsonNode value) {
        return value.isArray() || value.isNull();
    }

    /**
     * Shows a value in an error: itself, or a long one by its class in Clojure, such as {@code a-java.lang.String}.
     *
     * @see <a href="https://github.com/plumatic/schema/blob/master/src/cljc/schema/utils.cljc">schema.utils,
     *     value-name</a>
     */
    private static Object valueName(JsonNode value) {
        int maxLength = 19;
        int largestArrayMap = 8;
        Object edn = JsonEdn.value(value);
        if (edn == null) {
            return Symbol.of("nil");
        }
        String text = edn instanceof String string ? string : Edn.write(edn);
        if (text.length() <= maxLength) {
            return edn;
        }
        if (edn instanceof Map<?, ?> map) {
            return Symbol.of("a-clojure.lang.Persistent" + (map.size() <= largestArrayMap ? "Array" : "Hash") + "Map");
        }
        return Symbol.of("a-"
                + (edn instanceof List
                        ? "clojure.lang.PersistentVector"
                        : edn.getClass().getName()));
    }
}
