package dev.glomers.runner.experiment;

import dev.glomers.bench.plan.TestOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The limits of a cell that are not judged, because the command line has changed its conditions. For example, a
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
     * The limits that {@code --quick} skips: all that depend on the conditions.
     *
     * @param parameters the values of the cell for which the expectations were written
     * @param values the options that the command line has set
     */
    static UnjudgedLimits ofQuickTest(
            List<Expectation> expectations, Map<String, String> parameters, Map<TestOption, String> values) {
        return of(expectations, UnjudgedLimits::dependsOnConditions, changes(parameters, values));
    }

    /**
     * The limits that other flags make meaningless: those that a challenge sets for its own conditions, and those on
     * the effects of faults in a test without any. All other limits are the user's, and hold under any flag.
     */
    public static UnjudgedLimits ofFlags(
            List<Expectation> expectations,
            List<Expectation> ofChallenge,
            Map<String, String> parameters,
            Map<TestOption, String> values) {
        boolean hasNoFaults = "none".equals(values.get(TestOption.NEMESIS));
        Predicate<Expectation> needsFaults =
                each -> each instanceof Expectation.Figure limit && limit.of().needsFaults();
        return of(
                expectations,
                each -> (ofChallenge.contains(each) && dependsOnConditions(each))
                        || (hasNoFaults && needsFaults.test(each)),
                changes(parameters, values));
    }

    private static UnjudgedLimits of(
            List<Expectation> expectations, Predicate<Expectation> isUnjudged, List<String> changes) {
        return changes.isEmpty()
                ? NONE
                : new UnjudgedLimits(expectations.stream().filter(isUnjudged).toList(), changes);
    }

    /** How these options change the conditions of a cell with these parameters. */
    static List<String> changes(Map<String, String> parameters, Map<TestOption, String> values) {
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
        return changes;
    }

    /** A node that must lose or duplicate nothing must not do so in another test either. */
    private static boolean dependsOnConditions(Expectation expectation) {
        return expectation instanceof Expectation.Figure figure && !figure.forbidsViolations();
    }

    /** Returns the expectations without these limits. */
    List<Expectation> removedFrom(List<Expectation> expectations) {
        return expectations.stream().filter(each -> !limits.contains(each)).toList();
    }

    /** Returns the expectations with one in place of these limits, which leaves the test undecided. */
    public List<Expectation> replacedIn(List<Expectation> expectations) {
        List<Expectation> replaced = new ArrayList<>(removedFrom(expectations));
        if (!limits.isEmpty()) {
            replaced.add(new Expectation.Unjudged(sentence("cannot be judged")));
        }
        return replaced;
    }

    /** A sentence that names the limits that {@code --quick} has skipped, if there are any. */
    List<String> warnings() {
        return limits.isEmpty()
                ? List.of()
                : List.of(sentence(limits.size() == 1 ? "is not judged" : "are not judged"));
    }

    private String sentence(String predicate) {
        String metrics = limits.stream().map(Expectation::metric).collect(Collectors.joining(", "));
        return (limits.size() == 1 ? "The limit on " : "The limits on ") + metrics + " " + predicate
                + ", because this test has " + String.join(", and ", changes) + ".";
    }
}
