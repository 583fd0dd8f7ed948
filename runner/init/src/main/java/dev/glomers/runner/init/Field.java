package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Parameter;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A parameter, a body, or a part of these.
 *
 * @param pointer where it stands in the input of a {@link Request}
 */
record Field(List<String> pointer, Schema schema, boolean isRequired) {
    /** The query parameters, the headers and the body. */
    static List<Field> of(Operation operation) {
        List<Field> fields = new ArrayList<>();
        for (Parameter parameter : operation.parameters()) {
            if (parameter.in() != Parameter.In.PATH) {
                String part = parameter.in() == Parameter.In.QUERY ? Request.QUERY : Request.HEADERS;
                fields.add(new Field(List.of(part, parameter.name()), parameter.schema(), parameter.isRequired()));
            }
        }
        operation
                .body()
                .filter(body -> !operation.is("GET"))
                .ifPresent(body -> fields.add(new Field(List.of(Request.BODY), body.schema(), true)));
        return fields;
    }

    /** The fields that a request has, and those that could stand beside them. */
    static List<Field> in(Request request) {
        List<Field> fields = of(request.operation());
        if (request.operation().body().isEmpty() && request.body().isPresent()) {
            fields.add(body(request.operation()));
        }
        for (int index = 0; index < fields.size(); index++) {
            Field field = fields.get(index);
            Object value = field.valueIn(request).orElse("");
            if (value instanceof Map) {
                fields.addAll(field.properties());
                Set<String> undeclared = Trees.children(value).keySet();
                undeclared.removeAll(field.schema.properties().keySet());
                undeclared.forEach(name -> fields.add(new Field(Trees.below(field.pointer, name), Schema.ANY, true)));
            } else if (value instanceof List<?> list) {
                IntStream.range(0, list.size()).mapToObj(field::element).forEach(fields::add);
            }
        }
        return fields;
    }

    /** The whole body, which a description may lack. */
    static Field body(Operation operation) {
        return new Field(
                List.of(Request.BODY), operation.body().map(Body::schema).orElse(Schema.ANY), true);
    }

    String name() {
        return Trees.field(pointer.subList(1, pointer.size()));
    }

    boolean isIn(String part) {
        return pointer.get(0).equals(part);
    }

    boolean isNumber() {
        return schema.is("integer") || schema.is("number");
    }

    boolean isPassword() {
        return Placeholder.ofField(name()).equals(Optional.of(Placeholder.PASSWORD));
    }

    boolean isScalar() {
        return !schema.is("object") && !schema.is("array");
    }

    Optional<Object> valueIn(Request request) {
        return Trees.at(request.input(), pointer);
    }

    boolean isSentIn(Request request) {
        return valueIn(request).isPresent();
    }

    List<Field> properties() {
        Set<String> required = schema.required();
        return schema.properties().entrySet().stream()
                .map(each -> new Field(
                        Trees.below(pointer, each.getKey()), each.getValue(), required.contains(each.getKey())))
                .toList();
    }

    Field element(int index) {
        return new Field(Trees.below(pointer, String.valueOf(index)), schema.item(index), true);
    }
}
