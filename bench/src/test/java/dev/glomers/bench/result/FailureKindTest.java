package dev.glomers.bench.result;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nodes.OwnedRegisters;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.HistoryNotation;
import dev.glomers.checkers.OwnerChecker;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.stored.AnomalyKinds;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailureKindTest {
    private static FailureKind found(String anomaly, String... keys) {
        return new FailureKind("workload", Map.of(AnomalyKinds.named(anomaly).orElseThrow(), Set.of(keys)));
    }

    @Test
    void aSmallerRunFailsOnOneOfTheSameKeys() {
        FailureKind kind = found("nonlinearizable", "1", "4");
        assertTrue(kind.isShownBy(found("nonlinearizable", "4", "7")));
        assertFalse(kind.isShownBy(found("nonlinearizable", "7")));
    }

    @Test
    void aSmallerRunShowsTheSameAnomalyOrMissesTheSameLimit() {
        assertFalse(found("G1a").isShownBy(found("G0")));
        assertFalse(found("G1a").isShownBy(FailureKind.NONE));
        assertFalse(FailureKind.missed("msgs-per-op < 30").isShownBy(FailureKind.missed("lost-count 0")));
        assertTrue(FailureKind.missed("msgs-per-op < 30").isShownBy(FailureKind.missed("msgs-per-op < 30")));
    }

    @Test
    void aSmallerRunMustNotAddAnAnomalyThatCorrectNodesHaveInShortRuns() {
        Map<AnomalyKind, Set<String>> both =
                new LinkedHashMap<>(found("unexpected-value").anomalies());
        both.putAll(found("lost-element").anomalies());
        FailureKind withLoss = new FailureKind("workload", both);

        assertFalse(found("unexpected-value").isShownBy(withLoss));
        assertTrue(withLoss.isShownBy(found("unexpected-value")));
    }

    /** Else a known failure could hide one that is worse. */
    @Test
    void aRunWithSeveralAnomaliesHasTheNameOfTheOneThatItsExplanationIsAbout() {
        Verdict verdict = new OwnerChecker().check(HistoryNotation.history("""
                0: |-acquire [1 "a"]-|
                1:                     |-acquire [1 "b"]-|  |-list => {}-|
                """));
        assertTrue(verdict.explain().contains("two owners"), verdict::explain);
        assertEquals("two-owners", FailureKind.of(verdict).toString());
    }

    @Test
    void theKeysAreThoseThatTheCheckerNames() {
        Simulation simulation = Simulation.of("lin-kv", OwnedRegisters::twoLeaders)
                .strict(false)
                .clients(6)
                .timeLimit(Duration.ofSeconds(5))
                .nemesis("partition")
                .nemesisInterval(Duration.ofSeconds(1));
        FailureKind kind = simulation
                .runSeeds(20)
                .map(outcome -> FailureKind.of(outcome.verdict()))
                .filter(FailureKind::isFailure)
                .findFirst()
                .orElseThrow();
        assertEquals(Set.of(Linearizability.NONLINEARIZABLE), kind.anomalies().keySet());
        assertFalse(kind.keys().isEmpty());
        kind.keys().forEach(key -> assertTrue(key.matches("[0-9]+"), key));
    }
}
