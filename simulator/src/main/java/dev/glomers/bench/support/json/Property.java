package dev.glomers.bench.support.json;

import dev.glomers.wire.Json;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.StringNode;

/**
 * How a component of a record appears in JSON. The reader, the writer and the schema all follow these rules:
 *
 * <ul>
 *   <li>The key is the component's name. {@code isReadOnly} becomes {@code readOnly}, and the duration {@code timeout}
 *       becomes {@code timeoutMs}.
 *   <li>An Optional, a list, a map and a boolean may be missing, and are then empty or false.
 *   <li>A record that implements a sealed interface has the further key {@code type}.
 *   <li>Types and the constants of enums are written in lower case with hyphens.
 * </ul>
 */
public record Property(RecordComponent component, @Nullable Key annotation) {
    public static final String TYPE = "type";

    /** The properties of a record, in the order of its components. */
    public static List<Property> of(Class<?> record) {
        return Arrays.stream(record.getRecordComponents())
                .map(component -> new Property(component, component.getAnnotation(Key.class)))
                .toList();
    }

    /** The same, with the properties of inline records in place of these records. */
    public static List<Property> flattened(Class<?> record) {
        List<Property> all = new ArrayList<>();
        for (Property property : of(record)) {
            all.addAll(property.isInline() ? flattened(property.component.getType()) : List.of(property));
        }
        return all;
    }

    public String key() {
        if (annotation != null && !annotation.name().isEmpty()) {
            return annotation.name();
        }
        String name = component.getName();
        if (name.length() > 2 && name.startsWith("is") && Character.isUpperCase(name.charAt(2))) {
            return Character.toLowerCase(name.charAt(2)) + name.substring(3);
        }
        return component.getType() == Duration.class ? name + "Ms" : name;
    }

    boolean isInline() {
        return annotation != null && annotation.isInline();
    }

    /** The value that a missing key stands for. Empty if the key is required, or its component is an Optional. */
    public Optional<JsonNode> absent() {
        Class<?> type = component.getType();
        if (annotation != null && !annotation.absent().isEmpty()) {
            boolean isText = type == String.class || type.isEnum();
            return Optional.of(isText ? StringNode.valueOf(annotation.absent()) : Json.parse(annotation.absent()));
        }
        if (type == List.class) {
            return Optional.of(Json.array());
        }
        if (Map.class.isAssignableFrom(type)) {
            return Optional.of(Json.object());
        }
        return type == boolean.class ? Optional.of(BooleanNode.FALSE) : Optional.empty();
    }

    /** The value of {@code type} for a record that implements a sealed interface. */
    public static String typeName(Class<?> record) {
        Key key = record.getAnnotation(Key.class);
        return key != null
                ? key.name()
                : record.getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    public static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Class<?> classOf(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    /** The type of the content of an Optional, the items of a list, or the values of a map. */
    public static Type contentOf(Type container) {
        Type[] arguments = ((ParameterizedType) container).getActualTypeArguments();
        return arguments[arguments.length - 1];
    }
}
