package dev.glomers.checkers;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Combines the checkers of a history. */
public final class Checks {
    /** The name of the part of a test's verdict that judges the responses. */
    public static final String WORKLOAD = "workload";

    /** The name of the part that has the verdict of {@link StatsChecker}. */
    public static final String STATS = "stats";

    /** The name of the part that has the verdict of {@link AvailabilityChecker}. */
    public static final String AVAILABILITY = "availability";

    /** The name of the part that lists the server errors which no fault explains. */
    public static final String SERVER_ERRORS = "server-errors";

    private Checks() {}

    /**
     * Checks everything that a history shows: {@code :exceptions}, {@code :stats}, {@code :availability} and {@code
     * :workload}, as in results.edn. If a checker throws, its verdict is unknown, and the others still count. If {@link
     * History#requirePairs} fails, only {@code :error} is reported and the verdict is unknown.
     */
    public static Checker all(Checker workload, Availability availability) {
        return all(history -> new StatsChecker().check(history, availability), workload, availability);
    }

    /** The same with Maelstrom's {@code :stats}, for which no fault excuses a function that never succeeded. */
    public static Checker ofMaelstrom(Checker workload, Availability availability) {
        return all(history -> new StatsChecker().checkWithoutExcuse(history), workload, availability);
    }

    /**
     * The same for a test of a few chosen ops. Correct nodes may refuse all ops of a function there, so {@code :stats}
     * is only invalid if no op at all was ok.
     *
     * @param holdUps the times at which the scenario's rules have lost a message or delayed it for long
     */
    public static Checker ofScenario(Checker workload, Availability availability, NavigableSet<Long> holdUps) {
        Checker stats = history -> new StatsChecker().ofScenario().check(history, availability, holdUps);
        return all(stats, workload, availability);
    }

    /**
     * The same as {@link #all}, but {@code :stats} is unknown if a request only lacks a success because the service
     * refused it.
     */
    public static Checker allowingRefusals(Checker workload, Availability availability) {
        Checker stats = history -> RefusedRequests.excuse(new StatsChecker().check(history, availability), history);
        return all(stats, workload, availability);
    }

    /** The same for the check {@code serial}, to which a refusal is an answer. So {@code :stats} only counts. */
    public static Checker ofRounds(Checker workload, Availability availability) {
        Checker stats = history -> {
            Map<Keyword, @Nullable Object> counts =
                    new LinkedHashMap<>(new StatsChecker().check(history).results());
            counts.remove(Keyword.of(Explained.KEY));
            // An explanation would blame each function that is marked as invalid there.
            counts.remove(Keyword.of("by-f"));
            return Verdict.of(true, counts);
        };
        return all(stats, workload, availability);
    }

    private static Checker all(Checker stats, Checker workload, Availability availability) {
        Map<String, Checker> parts = new LinkedHashMap<>();
        parts.put("exceptions", new UnhandledExceptionsChecker());
        parts.put(STATS, stats);
        parts.put(AVAILABILITY, new AvailabilityChecker(availability));
        parts.put(WORKLOAD, workload);
        return new CrashSafeChecker(requiringInvocations(new Parts(parts))).withWarnings(workload.warnings());
    }

    private record Parts(Map<String, Checker> parts) implements CheckerWrapper {
        @Override
        public Verdict check(History history) {
            Map<String, Verdict> verdicts = new LinkedHashMap<>();
            parts.forEach((name, checker) -> verdicts.put(name, new CrashSafeChecker(checker).check(history)));
            return Verdict.compose(verdicts).withOpsOf(history);
        }

        @Override
        public Checker withInner(UnaryOperator<Checker> change) {
            Map<String, Checker> changed = new LinkedHashMap<>(parts);
            changed.replaceAll((name, checker) -> change.apply(checker));
            return new Parts(changed);
        }
    }

    /** Wraps a checker that needs an invocation for each completion: see {@link History#requirePairs}. */
    public static Checker requiringInvocations(Checker checker) {
        return CheckerWrapper.around(checker, (inner, history) -> {
            history.requirePairs();
            return inner.check(history);
        });
    }
}
