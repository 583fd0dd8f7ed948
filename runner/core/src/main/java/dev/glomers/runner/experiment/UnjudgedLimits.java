package dev.glomers.runner.experiment;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The limits of a cell that do not apply to a test, because the command line has changed its conditions. For example, a
 * shorter test has fewer ops but the same wait before its final reads, and so needs more messages per op.
 *
 * @param changes how the test differs from its cell: {@code time-limit 5 instead of 20}
 */
public record UnjudgedLimits(List<Expectation> limits, List<String> changes) {
    public static final UnjudgedLimits NONE = new UnjudgedLimits(List.of(), List.of());

    /** These options decide what is checked, but not what the nodes face. A topology is only a suggestion to them. */
    private static final List<TestOption> NO_CONDITIONS =
            List.of(TestOption.CONSISTENCY_MODELS, TestOption.STRICT, TestOption.AVAILABILITY, TestOption.TOPOLOGY);

    /**
     * @param parameters the values of the cell for which the expectations were written
     * @param values the options that the command line has set
     */
    public static UnjudgedLimits of(
            List<Expectation> expectations, Map<String, String> parameters, Map<TestOption, String> values) {
        List<String> changes = new ArrayList<>();
        for (TestOption option : TestOption.values()) {
            if (values.containsKey(option)
                    && !NO_CONDITIONS.contains(option)
                    && !OptionOverrides.OF_MACHINE.contains(option)) {
                String before =
                        CanonicalValues.of(option, parameters.getOrDefault(option.label(), option.defaultValue()));
                String after = CanonicalValues.of(option, values.get(option));
                if (!before.equals(after)) {
                    changes.add(option.label() + " " + after + " instead of " + before);
                }
            }
        }
        List<Expectation> limits = expectations.stream()
                .filter(UnjudgedLimits::dependsOnConditions)
                .toList();
        return changes.isEmpty() ? NONE : new UnjudgedLimits(limits, changes);
    }

    /** A node that must lose or duplicate nothing must not do so in another test either. */
    private static boolean dependsOnConditions(Expectation expectation) {
        if (!(expectation instanceof Expectation.Figure figure)) {
            return false;
        }
        boolean countsErrors = figure.of() == Metric.LOST_COUNT || figure.of() == Metric.DUPLICATED_COUNT;
        boolean allowsOnlyZero = figure.limit().isMetBy(0) && !figure.limit().isMetBy(1);
        return !(countsErrors && allowsOnlyZero);
    }

    /** Returns the expectations that still apply. */
    public List<Expectation> removedFrom(List<Expectation> expectations) {
        return expectations.stream().filter(each -> !limits.contains(each)).toList();
    }

    /** A sentence that names the limits and the changes; none if all limits are judged. */
    public List<String> warnings() {
        if (limits.isEmpty()) {
            return List.of();
        }
        String metrics = limits.stream().map(Expectation::metric).collect(Collectors.joining(", "));
        return List.of((limits.size() == 1 ? "The limit on " + metrics + " is" : "The limits on " + metrics + " are")
                + " not judged, because this test has " + String.join(", and ", changes) + ".");
    }
}
