package dev.glomers.runner.experiment;

import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.TimeWithUnit;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Gives equal values of a parameter the same text, to compare them. Ids and results keep the user's spelling. */
public final class CanonicalValues {
    private CanonicalValues() {}

    static <T> Map<String, String> of(Map<String, T> values, Function<T, String> text) {
        Map<String, String> canonical = new TreeMap<>();
        values.forEach((parameter, value) -> canonical.put(parameter, of(parameter, text.apply(value))));
        return canonical;
    }

    /** Only a node knows what its arguments mean, so they are compared as text, except for times with a unit. */
    static String of(String parameter, String value) {
        Optional<TestOption> option = TestOption.of(parameter);
        if (option.isPresent()) {
            return of(option.get(), value);
        }
        boolean isArgument = !parameter.isEmpty() && Parameters.named(parameter).isArgument();
        return isArgument ? TimeWithUnit.parse(value).map(Duration::toString).orElse(value) : value;
    }

    /** A wrong value stays as it is. */
    public static String of(TestOption option, String value) {
        String plain = option.withoutUnit(value);
        if (!plain.isEmpty() && OptionRules.mistake(option, plain).isPresent()) {
            return value;
        }
        String normal = OptionRules.normal(option, plain);
        if (normal.isEmpty()) {
            return "none";
        }
        return option.isList() ? String.join(",", new TreeSet<>(TestOption.names(normal))) : normal;
    }
}
