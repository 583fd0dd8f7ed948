package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.text.Sentences;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts how the client ops ended, in total and for each function. Invalid if a function has no ok op, except for those
 * that are meant to crash; unknown if faults left its ops no chance. Results have {@code :count}, {@code :ok-count},
 * {@code :fail-count} and {@code :info-count} of completions, and the same in {@code :by-f}.
 */
public record StatsChecker(boolean isOfScenario) implements Checker {
    public static final AnomalyKind NEVER_SUCCEEDED = new AnomalyKind(
                    "never-succeeded", "One kind of operation never succeeded.")
            .storedAs("stats")
            .in(AnomalyKind.Category.PROGRESS);

    public StatsChecker() {
        this(false);
    }

    /** A checker for a few chosen ops: invalid if none of them is ok, whatever their functions. */
    @Override
    public StatsChecker ofScenario() {
        return new StatsChecker(true);
    }

    @Override
    public Verdict check(History history) {
        return check(history, new Availability.Any());
    }

    /**
     * If the test requires availability, faults are no excuse for missing it, and a test with fewer faults is no
     * remedy.
     */
    Verdict check(History history, Availability required) {
        return check(history, required, Collections.emptyNavigableSet());
    }

    /** @param holdUps see {@link Checks#ofScenario}. They count as faults, but are not in the history. */
    Verdict check(History history, Availability required, NavigableSet<Long> holdUps) {
        Verdict counted = checkWithoutExcuse(history);
        if (counted.validity() == Validity.VALID) {
            return counted;
        }
        Set<String> missing = neverSucceeded(history);
        if (new AvailabilityChecker(required).check(history).validity() == Validity.INVALID) {
            return counted;
        }
        if (isOfScenario && requests(history).allMatch(each -> hasGivenUp(each.last()) || hasMet(each, holdUps))) {
            return unknown(
                    counted,
                    Sentences.withHint(
                            "No request succeeded, which the scenario's lost or delayed messages may explain",
                            "add a request " + TimeUnit.NANOSECONDS.toSeconds(FaultFreePeriods.RECOVERY_NANOS)
                                    + " s after the last of them"));
        }
        if (!Collections.disjoint(missing, FaultFreePeriods.functions(history))) {
            return counted;
        }
        String cause =
                "No " + String.join(" or ", missing) + " succeeded. Each one overlapped with a fault or with the "
                        + TimeUnit.NANOSECONDS.toSeconds(FaultFreePeriods.RECOVERY_NANOS)
                        + " s after one, so this test cannot tell whether the nodes or the faults are the cause";
        String fix = required instanceof Availability.Any
                ? "test without faults, and if that passes, with a longer nemesis-interval and time-limit"
                : "";
        return unknown(counted, Sentences.withHint(cause, fix));
    }

    private static Verdict unknown(Verdict counted, Sentences why) {
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(counted.results());
        results.putAll(Explained.entries(why));
        return new Verdict(Validity.UNKNOWN, results);
    }

    private static Stream<Operation> requests(History history) {
        return Operation.of(history).stream()
                .filter(each ->
                        each.invocation().isClient() && each.completion().isPresent());
    }

    /** Whether one of these times lies within a request, or so shortly before it that the nodes may not have recovered. */
    private static boolean hasMet(Operation request, NavigableSet<Long> times) {
        Long latest = times.floor(request.last().timeNanos());
        return latest != null
                && latest + FaultFreePeriods.RECOVERY_NANOS
                        > request.invocation().timeNanos();
    }

    /** Whether the node itself has answered with the error {@code timeout}. */
    private static boolean hasGivenUp(Op op) {
        return op.extra().get(Keyword.of("error")) instanceof List<?> nameAndText
                && nameAndText.contains(Keyword.of("timeout"));
    }

    /** Jepsen's verdict, which does not look at faults. */
    Verdict checkWithoutExcuse(History history) {
        Map<OpType, Long> all = new EnumMap<>(OpType.class);
        Map<String, Map<OpType, Long>> byFunction = new TreeMap<>();
        history.clientOps().filter(op -> op.type() != OpType.INVOKE).forEach(op -> {
            all.merge(op.type(), 1L, Long::sum);
            byFunction.computeIfAbsent(op.f(), f -> new EnumMap<>(OpType.class)).merge(op.type(), 1L, Long::sum);
        });
        Map<Keyword, Object> functions = new LinkedHashMap<>();
        byFunction.forEach((f, counts) -> functions.put(
                Keyword.of(f),
                Verdict.of(counts.containsKey(OpType.OK), results(counts)).toEdn()));
        Map<Keyword, @Nullable Object> results = results(all);
        results.put(Keyword.of("by-f"), functions);
        List<Anomaly> anomalies =
                neverSucceeded(history).stream().map(f -> anomaly(f, history)).toList();
        return Verdict.of(anomalies.isEmpty(), results).withAnomalies(anomalies);
    }

    /** The functions that have completed, and lack a success that they need. */
    private Set<String> neverSucceeded(History history) {
        Set<String> missing = new TreeSet<>();
        Set<String> succeeded = new TreeSet<>();
        history.clientOps()
                .filter(op -> op.type() != OpType.INVOKE)
                .forEach(op -> (op.type() == OpType.OK ? succeeded : missing).add(op.f()));
        missing.removeIf(
                f -> succeeded.contains(f) || LocalOps.NEVER_OK.contains(f) || (isOfScenario && !succeeded.isEmpty()));
        return missing;
    }

    /** The anomaly of a history in which no operation of this function succeeded. */
    public static Anomaly anomaly(String f, History history) {
        return Anomaly.deferred(NEVER_SUCCEEDED, () -> {
            List<Op> failed = history.clientOps()
                    .filter(op -> op.f().equals(f) && op.type() != OpType.INVOKE)
                    .toList();
            boolean allTimedOut = !failed.isEmpty() && failed.stream().allMatch(StatsChecker::timedOut);
            String explanation = "No " + f + " succeeded" + (allTimedOut ? ": no response came in time." : ".");
            return new Finding(
                    explanation, "", failed.stream().limit(Anomaly.MAX_OPS).toList());
        });
    }

    private static boolean timedOut(Op op) {
        Object error = op.extra().get(Keyword.of("error"));
        return Keyword.of("net-timeout").equals(error) || "indeterminate: Client read timeout".equals(error);
    }

    private static Map<Keyword, @Nullable Object> results(Map<OpType, Long> counts) {
        return Edn.map(
                "count", counts.values().stream().mapToLong(count -> count).sum(),
                "ok-count", counts.getOrDefault(OpType.OK, 0L),
                "fail-count", counts.getOrDefault(OpType.FAIL, 0L),
                "info-count", counts.getOrDefault(OpType.INFO, 0L));
    }
}
