package dev.glomers.runner.experiment.openapi;

import io.swagger.v3.oas.models.media.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A JSON schema whose references and combinations are resolved on demand. Of several alternatives, it takes the first.
 * A reference to another document is a value of unknown type.
 */
final class Shape {
    private static final int MAX_PARTS = 50;

    private final Map<String, ?> components;
    /** The schemas that all apply to the value. */
    private final List<Schema<?>> parts = new ArrayList<>();

    /** @param components the description's schemas, by name */
    Shape(@Nullable Schema<?> schema, Map<String, ?> components) {
        this.components = components;
        add(schema);
    }

    private void add(@Nullable Schema<?> schema) {
        // The limit ends cycles of references.
        if (schema == null || parts.size() == MAX_PARTS) {
            return;
        }
        parts.add(schema);
        if (schema.get$ref() != null
                && Description.referenced(schema.get$ref(), components) instanceof Schema<?> target) {
            add(target);
        }
        schemas(schema.getAllOf()).forEach(this::add);
        Stream.concat(schemas(schema.getOneOf()), schemas(schema.getAnyOf()))
                .filter(each -> !Set.of("null").equals(each.getTypes()))
                .findFirst()
                .ifPresent(this::add);
    }

    private static Stream<Schema<?>> schemas(@Nullable List<?> list) {
        return list == null ? Stream.empty() : list.stream().map(each -> (Schema<?>) each);
    }

    private <T> Optional<T> first(Function<Schema<?>, @Nullable T> keyword) {
        return parts.stream().map(keyword).filter(Objects::nonNull).findFirst();
    }

    /** One of JSON Schema's types, or empty if the description names none. */
    String type() {
        return parts.stream()
                .flatMap(part -> part.getTypes() == null ? Stream.ofNullable(part.getType()) : part.getTypes().stream())
                .filter(type -> !type.equals("null"))
                .findFirst()
                .orElse(first(Schema::getProperties).isPresent() ? "object" : "");
    }

    boolean is(String type) {
        return type().equals(type);
    }

    String format() {
        return first(Schema::getFormat).orElse("");
    }

    /** The properties that a client may send. */
    Map<String, Shape> properties() {
        Map<String, Shape> writable = allProperties();
        writable.values().removeIf(shape -> shape.first(Schema::getReadOnly).orElse(false));
        return writable;
    }

    Map<String, Shape> allProperties() {
        Map<String, Shape> all = new LinkedHashMap<>();
        for (Schema<?> part : parts) {
            if (part.getProperties() != null) {
                part.getProperties().forEach((name, schema) -> all.putIfAbsent(name, new Shape(schema, components)));
            }
        }
        // A workload cannot name other fields in a variable's path.
        all.keySet().removeIf(name -> !name.matches("[A-Za-z_][\\w-]*"));
        return all;
    }

    Set<String> required() {
        Set<String> all = new TreeSet<>();
        parts.stream().map(Schema::getRequired).filter(Objects::nonNull).forEach(all::addAll);
        return all;
    }

    Shape items() {
        return new Shape(this.<Schema<?>>first(Schema::getItems).orElse(null), components);
    }

    /** The values of an enumeration or a constant. */
    List<Object> choices() {
        List<?> values = this.<List<?>>first(Schema::getEnum)
                .orElseGet(() -> first(Schema::getConst).stream().toList());
        return values.stream().filter(Shape::isLiteral).map(Object.class::cast).toList();
    }

    Optional<Object> example() {
        return parts.stream()
                .<Object>flatMap(part -> Stream.concat(
                        Stream.of(part.getExample(), part.getDefault()),
                        part.getExamples() == null ? Stream.empty() : part.getExamples().stream()))
                .filter(Shape::isLiteral)
                .filter(value -> !value.equals(""))
                .findFirst();
    }

    /** A dollar sign would begin a variable. */
    private static boolean isLiteral(@Nullable Object value) {
        return value instanceof Number
                || value instanceof Boolean
                || value instanceof String text && !text.contains("$");
    }

    Optional<Long> minimum() {
        return first(Schema::getMinimum).map(Number::longValue);
    }

    boolean hasMaximum() {
        return first(Schema::getMaximum).isPresent();
    }

    int minLength() {
        return first(Schema::getMinLength).orElse(0);
    }

    int maxLength() {
        return first(Schema::getMaxLength).orElse(Integer.MAX_VALUE);
    }

    /** Whether any short word is a valid value. */
    boolean isFreeText() {
        return is("string")
                && format().isEmpty()
                && choices().isEmpty()
                && maxLength() >= Bodies.MAX_NAME_LENGTH
                && minLength() <= Bodies.MAX_NAME_LENGTH;
    }
}
