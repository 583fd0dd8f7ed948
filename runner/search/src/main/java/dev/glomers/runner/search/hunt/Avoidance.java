package dev.glomers.runner.search.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.avoid.FaultPattern;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What one test avoids.
 *
 * @param causes by the signature of their failure, in the order in which the hunt has met the failures
 */
record Avoidance(Map<String, List<FaultPattern>> causes) {
    static final Avoidance NONE = new Avoidance(Map.of());

    /** One in so many tests does not avoid a cause, since that may be a wrong guess, or have other bugs behind it. */
    private static final int TESTS_PER_RETRY = 11;

    /** The same for a single point, which hides little. */
    private static final int TESTS_PER_RETRY_OF_POINT = 33;

    /** The part for the test with this number and these faults. Failures take turns in being retried, or one would hide the other. */
    Avoidance forTest(int test, List<Fault> faults) {
        Map<String, List<FaultPattern>> kept = new LinkedHashMap<>();
        int turn = test;
        for (Map.Entry<String, List<FaultPattern>> failure : causes.entrySet()) {
            for (FaultPattern cause : failure.getValue()) {
                boolean isPoint = cause.circumstance() == FaultPattern.Circumstance.RIGHT_AFTER;
                boolean isRetried = turn % (isPoint ? TESTS_PER_RETRY_OF_POINT : TESTS_PER_RETRY) == 0;
                if (!isRetried && faults.stream().anyMatch(cause::isOf)) {
                    kept.computeIfAbsent(failure.getKey(), first -> new ArrayList<>())
                            .add(cause);
                }
            }
            turn++;
        }
        return new Avoidance(kept);
    }

    List<FaultPattern> patterns() {
        return causes.values().stream().flatMap(List::stream).distinct().toList();
    }

    Map<String, List<String>> toArchive() {
        Map<String, List<String>> texts = new TreeMap<>();
        causes.forEach((signature, patterns) -> texts.put(
                signature, patterns.stream().map(FaultPattern::toString).toList()));
        return texts;
    }

    /**
     * A fault does not pass in a test that has kept it from where it does harm. It is as known as the failure, or else not tested.
     *
     * @param isKnown whether the user accepts the failure with this signature
     */
    Observation qualify(Observation seen, Predicate<String> isKnown) {
        Obligation item = seen.obligation();
        if (seen.outcome() != Observation.Outcome.PASSED || item.kind() != Obligation.Kind.FAULT) {
            return seen;
        }
        for (Map.Entry<String, List<FaultPattern>> failure : causes.entrySet()) {
            if (failure.getValue().stream().anyMatch(cause -> cause.isOf(Fault.named(item.subject())))) {
                String signature = failure.getKey();
                return isKnown.test(signature)
                        ? new Observation(item, Observation.Outcome.KNOWN, signature, "")
                        : Observation.notTested(
                                item, "the tests have avoided the cause of " + signature, "hunt again after a fix");
            }
        }
        return seen;
    }
}
