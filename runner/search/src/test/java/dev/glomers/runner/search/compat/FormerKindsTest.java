package dev.glomers.runner.search.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerKindsTest {
    @ParameterizedTest
    @CsvSource({
        "duplicate-effect, duplicate-effect, true",
        "repeated, duplicate-effect, true",
        "workload, duplicate-effect, true",
        "lost, lost-element, true",
        "failures, nonlinearizable, true",
        "not-linearizable, nonlinearizable, true",
        "errors, wrong-sum, true",
        "workload, invalid-history, true",
        "lost-element, lost, true",
        "workload, lost-effect, false",
        "duplicate-id, duplicate-value, false",
        "lost, lost-write, false",
        "workload, repeated, true",
        "errors, two-leaders, true",
        "failures, forked, true",
        // These had names of their own, so an entry with the general name must not hide them.
        "workload, missing, false",
        "workload, crashed, false",
        "failures, stats, false",
        "repeated, workload, false"
    })
    void aKnownFailureMatchesTheKindsThatItsNameUsedToStandFor(String known, String found, boolean matches) {
        assertEquals(matches, FormerKinds.matches(known, found));
    }
}
