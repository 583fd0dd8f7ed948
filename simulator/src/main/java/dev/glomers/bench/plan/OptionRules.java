package dev.glomers.bench.plan;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestOption.Mistake;
import dev.glomers.bench.scenario.FaultScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the values of options. A script can only be checked by the code that injects its faults, so these rules are not in
 * {@link TestOption}, which reports use too.
 */
public final class OptionRules {
    private OptionRules() {}

    /** Explains what is wrong with a value. Empty if it is correct. */
    public static Optional<Mistake> mistake(TestOption option, String value) {
        OptionType type = option.type();
        Optional<String> ofScript = option == TestOption.NEMESIS_SCRIPT ? FaultScript.problem(value) : Optional.empty();
        if (ofScript.isEmpty() && type.takes().test(value)) {
            return Optional.empty();
        }
        String found = type.wrongPart(value);
        return Optional.of(
                new Mistake(found, type.expected(), ofScript.orElse(type.fix().apply(found))));
    }

    /** Like {@link #mistake}, for a position where {@link TestOption#withoutUnit} applies. */
    public static Optional<Mistake> mistakeWithUnit(TestOption option, String value) {
        String expected = option.expected() + (option.isTime() ? ", or such a time with its unit, as in 2s" : "");
        return mistake(option, option.withoutUnit(value))
                .map(wrong -> new Mistake(option.isList() ? wrong.found() : value, expected, wrong.fix()));
    }

    /** Explains why an option's value conflicts with those of other options. Empty if it doesn't. */
    public static Optional<Mistake> conflict(TestOption option, Map<TestOption, String> values) {
        String value = values.getOrDefault(option, option.defaultValue());
        if (option == TestOption.NEMESIS_SCRIPT) {
            List<String> named = TestOption.names(values.getOrDefault(TestOption.NEMESIS, ""));
            return FaultScript.parse(value).kinds().stream()
                    .map(Fault::label)
                    .filter(kind -> !named.contains(kind))
                    .findFirst()
                    .map(kind -> new Mistake(kind, "only faults that nemesis names", "add " + kind + " to nemesis"));
        }
        String latency = normal(TestOption.LATENCY, values.getOrDefault(TestOption.LATENCY, "0"));
        // With this distribution, Maelstrom divides by the mean and crashes.
        return option == TestOption.LATENCY_DIST && value.equals("exponential") && latency.equals("0")
                ? Optional.of(new Mistake(value, "another distribution if the latency is 0", "set a latency above 0"))
                : Optional.empty();
    }

    /** Converts a valid value to its shortest form: {@code 5.0} to {@code 5}. */
    public static String normal(TestOption option, String value) {
        if (option == TestOption.NEMESIS_SCRIPT) {
            return FaultScript.parse(value).text();
        }
        return value.isEmpty() ? value : option.type().normal().apply(value);
    }
}
