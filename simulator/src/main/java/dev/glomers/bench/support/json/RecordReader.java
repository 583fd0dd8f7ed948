package dev.glomers.bench.support.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Converts JSON to a record, by the rules of {@link Property}. The record's constructor validates the values. */
public final class RecordReader {
    private final JsonNode json;

    /** The path from the root, such as {@code roles[0].launch}. */
    private final String key;

    private RecordReader(JsonNode json, String key) {
        this.json = json;
        this.key = key;
    }

    /** @throws JsonMistake for the first value that is missing, unknown or wrong */
    public static <T extends Record> T read(JsonNode json, Class<T> record) {
        return record.cast(new RecordReader(json, "").as(record));
    }

    private RecordReader child(String name) {
        return new RecordReader(json.path(name), key.isEmpty() ? name : key + "." + name);
    }

    private Object as(Type generic) {
        Class<?> type = Property.classOf(generic);
        if (type == JsonNode.class) {
            return json;
        } else if (type == Optional.class) {
            return json.isMissingNode() ? Optional.empty() : Optional.of(as(Property.contentOf(generic)));
        } else if (type == String.class) {
            return text();
        } else if (type == Path.class) {
            return JsonMistake.at(key, () -> Path.of(text()));
        } else if (type == boolean.class) {
            require(json.isBoolean(), "true or false");
            return json.booleanValue();
        } else if (type == int.class || type == Integer.class) {
            return naturalNumber();
        } else if (type == long.class || type == Long.class) {
            require(json.isIntegralNumber() && json.canConvertToLong(), "a whole number");
            return json.longValue();
        } else if (type == double.class) {
            require(json.isNumber(), "a number");
            return json.doubleValue();
        } else if (type == Duration.class) {
            return Duration.ofMillis(naturalNumber());
        } else if (type.isEnum()) {
            return oneOf(type.getEnumConstants(), constant -> Property.label((Enum<?>) constant));
        } else if (type == List.class) {
            return items(Property.contentOf(generic));
        }
        require(json.isObject(), "an object");
        if (type == Map.class || type == SortedMap.class) {
            Type keys = ((ParameterizedType) generic).getActualTypeArguments()[0];
            Map<Object, Object> entries = type == Map.class ? new LinkedHashMap<>() : new TreeMap<>();
            for (String name : json.propertyNames()) {
                Object read = keys == String.class ? name : new RecordReader(StringNode.valueOf(name), key).as(keys);
                entries.put(read, child(name).as(Property.contentOf(generic)));
            }
            return entries;
        }
        Class<?> record =
                type.isSealed() ? child(Property.TYPE).oneOf(type.getPermittedSubclasses(), Property::typeName) : type;
        refuseOtherKeys(record, type.isSealed());
        return create(record);
    }

    private String text() {
        require(json.isString() && !json.stringValue().contains("\0"), "a string");
        return json.stringValue();
    }

    private int naturalNumber() {
        require(
                json.isIntegralNumber() && json.canConvertToInt() && json.intValue() >= 0,
                "a whole number from 0 to " + Integer.MAX_VALUE);
        return json.intValue();
    }

    private <T> T oneOf(T[] choices, Function<T, String> name) {
        List<String> names = Arrays.stream(choices).map(name).toList();
        require(json.isString() && names.contains(json.stringValue()), "one of " + String.join(", ", names));
        return choices[names.indexOf(json.stringValue())];
    }

    private List<Object> items(Type type) {
        require(json.isArray(), "an array");
        List<Object> items = new ArrayList<>();
        for (int i = 0; i < json.size(); i++) {
            items.add(new RecordReader(json.path(i), key + "[" + i + "]").as(type));
        }
        return List.copyOf(items);
    }

    /** A misspelled key would otherwise be ignored silently. */
    private void refuseOtherKeys(Class<?> record, boolean hasType) {
        List<String> known = new ArrayList<>(hasType ? List.of(Property.TYPE) : List.of());
        Property.flattened(record).forEach(property -> known.add(property.key()));
        for (String name : json.propertyNames()) {
            if (!known.contains(name)) {
                throw JsonMistake.unknownKey(child(name).key, name, known);
            }
        }
    }

    private Object create(Class<?> record) {
        List<Property> properties = Property.of(record);
        Object[] values = properties.stream().map(this::valueOf).toArray();
        try {
            Constructor<?> canonical = record.getDeclaredConstructor(properties.stream()
                    .map(property -> property.component().getType())
                    .toArray(Class<?>[]::new));
            canonical.setAccessible(true);
            return canonical.newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException refusal) {
                throw new JsonMistake(key, String.valueOf(refusal.getMessage()));
            }
            throw new IllegalStateException("Cannot create " + record, e);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot create " + record, e);
        }
    }

    private Object valueOf(Property property) {
        if (property.isInline()) {
            return create(property.component().getType());
        }
        RecordReader value = child(property.key());
        if (value.json.isMissingNode()) {
            value = new RecordReader(property.absent().orElse(value.json), value.key);
        }
        return value.as(property.component().getGenericType());
    }

    private void require(boolean isRight, String expected) {
        if (!isRight) {
            throw JsonMistake.expected(key, expected, json);
        }
    }
}
