package dev.glomers.runner.experiment;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Enumeration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The test options that a command line sets for the cells of an experiment. The cells keep their ids. */
public record OptionOverrides(Map<TestOption, String> values) {
    /** These options decide what is logged, who runs the nodes and when Glomers gives up, but not what is tested. */
    static final List<TestOption> OF_MACHINE = List.of(
            TestOption.STARTUP_TIMEOUT,
            TestOption.COMPUTE_LIMIT,
            TestOption.USER,
            TestOption.LOG_STDERR,
            TestOption.LOG_NET_SEND,
            TestOption.LOG_NET_RECV);

    /** Whether the cell would be another test with this value of an option. */
    public static boolean changesTest(Cell cell, TestOption option, String value) {
        return !OF_MACHINE.contains(option)
                && !cell.option(option).equals(value)
                && !CanonicalValues.of(option, cell.option(option)).equals(CanonicalValues.of(option, value))
                && !IdleOptions.isIdle(option, cell);
    }

    /** @param isQuick whether the options of {@link Cell#quick} apply too, where these do not replace them */
    public Cell applyTo(Cell cell, boolean isQuick, ChallengeLimits challenges) {
        Map<TestOption, String> quick = isQuick ? cell.withOptions(values).quickOptions() : Map.of();
        Map<TestOption, String> all = new EnumMap<>(TestOption.class);
        all.putAll(quick);
        all.putAll(values);
        // A value that the cell already has must not change its spelling, on which its seed may depend.
        all.entrySet()
                .removeIf(each -> CanonicalValues.of(each.getKey(), cell.option(each.getKey()))
                        .equals(CanonicalValues.of(each.getKey(), each.getValue())));
        if (all.isEmpty()) {
            return cell;
        }
        // An option without effect is no reason to leave the limits of a test unjudged.
        Cell withAll = cell.withOptions(all);
        Map<TestOption, String> conditions = new EnumMap<>(all);
        conditions.keySet().removeIf(option -> IdleOptions.isIdle(option, withAll));
        Cell judged = quick.isEmpty() ? withLimits(cell, conditions, challenges) : cell.quick(conditions);
        Cell changed = judged.withOptions(all);
        if (!changes(cell)) {
            return changed;
        }
        String reason = "the command line sets " + describe();
        return changed.withNote(
                ChallengeCase.isChallenge(cell)
                        ? ChallengeCase.note(reason)
                        : "This test differs from its experiment, because " + reason + ".");
    }

    private static Cell withLimits(Cell cell, Map<TestOption, String> conditions, ChallengeLimits challenges) {
        UnjudgedLimits unjudged = UnjudgedLimits.ofFlags(
                cell.expectations(), challenges.of(cell.name(), cell.parameters()), cell.parameters(), conditions);
        return cell.underConditions(conditions, unjudged.replacedIn(cell.expectations()));
    }

    public boolean changes(Cell cell) {
        return values.entrySet().stream().anyMatch(each -> changesTest(cell, each.getKey(), each.getValue()));
    }

    /** {@code latency to 50 and topology to tree4}. */
    public String describe() {
        return Enumeration.and(values.entrySet().stream()
                .map(each -> each.getKey().label() + " to " + each.getValue())
                .toList());
    }
}
