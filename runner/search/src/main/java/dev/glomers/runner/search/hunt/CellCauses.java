package dev.glomers.runner.search.hunt;

import dev.glomers.bench.nemesis.avoid.FaultPattern;
import dev.glomers.runner.archive.CauseEvidence;
import dev.glomers.runner.archive.CauseEvidence.Suspects;
import dev.glomers.runner.search.hunt.CauseRanking.Exposure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Decides what the tests of one cell avoid. It takes their evidence in the order of their numbers, and a test learns from the same
 * earlier ones as in the {@link CellLedger}, so that nothing depends on the number of jobs. Thread-safe.
 */
final class CellCauses {
    /** A message with random words makes a new signature in each test. */
    private static final int MAX_SIGNATURES = 16;

    /** The tests that have ended before an earlier one. */
    private final Map<Integer, CauseEvidence> waiting = new TreeMap<>();

    private final Map<String, Integer> firstTests = new TreeMap<>();
    private final Map<FaultPattern, Exposure> exposures = new LinkedHashMap<>();
    private final Map<String, CauseRanking> rankings = new LinkedHashMap<>();

    /** Each change of the decision, by the number of tests on which it rests. */
    private final NavigableMap<Integer, Avoidance> decisions = new TreeMap<>(Map.of(0, Avoidance.NONE));

    private int learnedTests;

    /** Notes that a test has ended or is left out. Only the first call for a test counts. */
    synchronized void add(int test, CauseEvidence evidence) {
        if (test < learnedTests || waiting.putIfAbsent(test, evidence) != null) {
            return;
        }
        evidence.failures().forEach(failure -> firstTests.merge(failure.signature(), test, Math::min));
        for (CauseEvidence next = waiting.remove(learnedTests); next != null; next = waiting.remove(learnedTests)) {
            learn(next);
            learnedTests++;
            decide();
        }
        notifyAll();
    }

    private void learn(CauseEvidence evidence) {
        evidence.survivedByPattern()
                .forEach((pattern, count) -> exposures.merge(pattern, new Exposure(1, count), Exposure::plus));
        for (Suspects failure : evidence.failures()) {
            String signature = failure.signature();
            if (rankings.containsKey(signature) || rankings.size() < MAX_SIGNATURES) {
                rankings.computeIfAbsent(signature, first -> new CauseRanking())
                        .add(failure, evidence, isSeenBefore(CellLedger.testsKnownTo(learnedTests), signature));
            }
        }
    }

    private void decide() {
        Map<String, List<FaultPattern>> causes = new LinkedHashMap<>();
        rankings.forEach((signature, ranking) -> causes.put(signature, ranking.causes(exposures)));
        if (!causes.equals(after(learnedTests).causes())) {
            decisions.put(learnedTests, new Avoidance(causes));
        }
    }

    private Avoidance after(int tests) {
        return Objects.requireNonNull(decisions.floorEntry(tests)).getValue();
    }

    /** Whether the search for the cause of this failure may begin with this test. */
    synchronized boolean mayBeFirst(int test, String signature) {
        return rankings.size() < MAX_SIGNATURES && !isSeenBefore(test, signature);
    }

    private boolean isSeenBefore(int test, String signature) {
        return firstTests.getOrDefault(signature, test) < test;
    }

    /** The causes that this test may know. Each earlier test must be {@linkplain #add added} at some time, however the hunt ends. */
    synchronized Avoidance awaitFor(int test) throws InterruptedException {
        int known = CellLedger.testsKnownTo(test);
        while (learnedTests < known) {
            wait();
        }
        return after(known);
    }
}
