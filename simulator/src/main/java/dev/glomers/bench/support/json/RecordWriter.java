package dev.glomers.bench.support.json;

import dev.glomers.wire.Json;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Converts a record to JSON, by the rules of {@link Property}. */
public final class RecordWriter {
    private RecordWriter() {}

    public static ObjectNode write(Record record) {
        ObjectNode json = Json.object();
        if (Arrays.stream(record.getClass().getInterfaces()).anyMatch(Class::isSealed)) {
            json.put(Property.TYPE, Property.typeName(record.getClass()));
        }
        for (Property property : Property.of(record.getClass())) {
            Object value = valueOf(property, record);
            if (property.isInline()) {
                json.setAll(write((Record) value));
            } else if (value instanceof Optional<?> optional) {
                optional.ifPresent(content -> json.set(property.key(), toJson(content)));
            } else {
                json.set(property.key(), toJson(value));
            }
        }
        return json;
    }

    private static Object valueOf(Property property, Record record) {
        Method accessor = property.component().getAccessor();
        accessor.setAccessible(true);
        try {
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot call " + accessor, e);
        }
    }

    private static JsonNode toJson(Object value) {
        if (value instanceof JsonNode json) {
            return json;
        } else if (value instanceof String || value instanceof Path) {
            return StringNode.valueOf(value.toString());
        } else if (value instanceof Boolean bool) {
            return BooleanNode.valueOf(bool);
        } else if (value instanceof Integer || value instanceof Long) {
            return LongNode.valueOf(((Number) value).longValue());
        } else if (value instanceof Double number) {
            return DoubleNode.valueOf(number);
        } else if (value instanceof Duration duration) {
            return LongNode.valueOf(duration.toMillis());
        } else if (value instanceof Enum<?> constant) {
            return StringNode.valueOf(Property.label(constant));
        } else if (value instanceof List<?> items) {
            ArrayNode array = Json.array();
            items.forEach(item -> array.add(toJson(item)));
            return array;
        } else if (value instanceof Map<?, ?> entries) {
            ObjectNode object = Json.object();
            entries.forEach((key, content) -> object.set(toJson(key).stringValue(), toJson(content)));
            return object;
        }
        return write((Record) value);
    }
}
