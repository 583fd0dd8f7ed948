package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Documents;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Source;
import dev.glomers.runner.init.api.Values;
import dev.glomers.wire.Json;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;
import tools.jackson.databind.node.StringNode;

/**
 * Writes a part of one recorded request as a JSON schema that has exactly its fields, with their values and sources.
 *
 * @param isText whether numbers are written as strings, as in a form
 * @param isConstant whether a client has to send a value unchanged
 */
record Samples(
        Credentials credentials, boolean isText, Function<Leaf, Optional<Source>> sources, Predicate<Leaf> isConstant) {
    private static final int MAX_VALUES = 3;
    private static final int MAX_ITEMS = 20;
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,8}");

    ObjectNode schema(JsonNode value) {
        return schema(value, List.of());
    }

    private ObjectNode schema(JsonNode value, List<String> steps) {
        ObjectNode schema = Json.object()
                .put(
                        "type",
                        value.isIntegralNumber()
                                ? "integer"
                                : value.getNodeType().name().toLowerCase(Locale.ROOT));
        ArrayNode recorded = schema.putArray(Schema.RECORDED);
        if (value.isObject()) {
            ArrayNode required = schema.putArray("required");
            ObjectNode properties = schema.putObject("properties");
            value.propertyNames().stream()
                    .filter(name -> !credentials.areIn(name))
                    .forEach(name -> {
                        required.add(name);
                        properties.set(name, schema(value.get(name), Leaf.below(steps, name)));
                    });
        } else if (value.isArray()) {
            int size = Math.min(value.size(), MAX_ITEMS);
            ArrayNode items = schema.put("minItems", size).put("maxItems", size).putArray("prefixItems");
            IntStream.range(0, size).forEach(index -> items.add(schema(value.get(index), Leaf.below(steps, index))));
        } else if (value instanceof POJONode node && node.getPojo() instanceof Exchange.Upload file) {
            schema.put("type", "string").put("format", "binary").put("contentMediaType", file.type());
        } else if (value.isString() || value.isNumber()) {
            describe(new Leaf(steps, Values.text(value)), schema);
        } else {
            recorded.add(value);
        }
        return schema;
    }

    private void describe(Leaf leaf, ObjectNode schema) {
        sources.apply(leaf).ifPresent(source -> schema.putPOJO(Schema.SOURCE, source));
        if (isText && INTEGER.matcher(leaf.text()).matches()) {
            schema.put("type", "integer");
        }
        // A value that stays out of the experiment still shows what to invent.
        if (Names.isUuid(leaf.text())) {
            schema.put("format", "uuid");
        } else if (leaf.text().matches("[\\w.+-]++@[\\w.-]++")) {
            schema.put("format", "email");
        }
        credentials.shown(leaf).ifPresent(text -> {
            JsonNode value = Values.text(schema.get("type")).equals("string")
                    ? StringNode.valueOf(text)
                    : Documents.jsonOrMissing(text);
            schema.withArrayProperty(Schema.RECORDED).add(value);
            if (!schema.has(Schema.SOURCE) && isConstant.test(leaf)) {
                schema.putArray("enum").add(value);
            }
        });
    }

    /** Adds to the schema of a request what that of another call shows: optional fields, further values, and sources. */
    static void complete(JsonNode own, JsonNode other) {
        if (!(own instanceof ObjectNode schema) || !own.path("type").equals(other.path("type"))) {
            return;
        }
        other.path("properties").forEachEntry((name, field) -> {
            complete(own.path("properties").path(name), field);
            schema.withObjectProperty("properties").putIfAbsent(name, field.deepCopy());
        });
        for (int index = 0; index < own.path("prefixItems").size(); index++) {
            complete(
                    own.path("prefixItems").path(index),
                    other.path("prefixItems").path(index));
        }
        ArrayNode values = schema.withArrayProperty(Schema.RECORDED);
        // One test uses a fixture where another one creates the item.
        if (other.has(Schema.SOURCE) && (values.isEmpty() || Names.looksGenerated(Values.text(values.get(0))))) {
            schema.putIfAbsent(Schema.SOURCE, other.get(Schema.SOURCE));
        }
        for (JsonNode value : other.path(Schema.RECORDED)) {
            if (values.size() < MAX_VALUES && values.valueStream().noneMatch(value::equals)) {
                values.add(value);
            }
        }
    }
}
