package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.init.api.Words;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Guesses numbers. They are small, so that a few requests use up a fresh resource. {@link Quantities} finds out what they mean. */
final class Numbers {
    /** With such a name, a number begins at 2 even in a request that refers to another resource. */
    private static final String SUPPLIES = "stock|capacity|limit|max|inventory|" + Texts.ENDS;

    private Numbers() {}

    /** @param isConsumer whether the request refers to another resource, of which it may take something */
    static List<Object> of(Field field, boolean isConsumer) {
        List<Object> numbers = new ArrayList<>();
        long unit = Math.max(
                1, field.schema().multipleOf().map(BigDecimal::longValue).orElse(1L));
        boolean isSupply = !isConsumer || Words.has(field.name(), SUPPLIES);
        numbers.add(within(field.schema(), isSupply ? 2 * unit : unit));
        field.schema().examples().stream().filter(Number.class::isInstance).forEach(numbers::add);
        Stream.of(2, 1, 100, 0, 2020).forEach(number -> numbers.add(within(field.schema(), number)));
        if (field.schema().maximum().isEmpty()) {
            numbers.add(Templates.UNIQUE);
        }
        return numbers;
    }

    /** Whether an optional field may be a stock or a balance, which is zero or unlimited by default. */
    static boolean mayBeSupply(Field field) {
        return field.isNumber() && !field.schema().isEnumeration() && !References.looksLikeId(field);
    }

    /** The value of a number, or of a decimal in a string. */
    static Optional<Double> parsed(Object value) {
        return value instanceof Number || value.toString().matches("-?\\d{1,18}(\\.\\d+)?")
                ? Optional.of(Double.valueOf(value.toString()))
                : Optional.empty();
    }

    /** The number that a request of a pair sends in a field, unless it is an id or one of an enumeration. */
    static Optional<Double> sentIn(Field field, Request request) {
        return field.valueIn(request)
                .filter(value -> Trees.isScalar(value)
                        && Templates.variables(value).isEmpty()
                        && !field.schema().isEnumeration())
                .flatMap(value -> parsed(Templates.filled(value, Probe.FIRST_UNIQUE)));
    }

    /** The request with the nearest valid number in a field, as a string if the field takes one. */
    static Request with(Request request, Field field, double number) {
        Object valid = within(field.schema(), (long) number);
        return request.with(field.pointer(), field.schema().is("string") ? valid.toString() : valid);
    }

    /** The nearest number that the schema allows. */
    static Object within(Schema schema, long wanted) {
        BigDecimal number = BigDecimal.valueOf(wanted);
        number = schema.minimum().map(number::max).orElse(number);
        Optional<BigDecimal> step = schema.multipleOf();
        if (step.isPresent()) {
            number = number.divide(step.get(), 0, RoundingMode.CEILING).multiply(step.get());
        }
        number = schema.maximum().map(number::min).orElse(number);
        return number.compareTo(BigDecimal.valueOf(number.longValue())) == 0 ? (Object) number.longValue() : number;
    }
}
