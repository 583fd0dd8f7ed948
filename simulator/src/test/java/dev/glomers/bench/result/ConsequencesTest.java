package dev.glomers.bench.result;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.session.Status;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.text.Warning;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsequencesTest {
    private static TestResult accepted(Warning.Kind kind, boolean isStrict) {
        TestResult bare = TestResult.unchecked(Optional.empty(), List.of());
        return new TestResult(
                Optional.empty(),
                Optional.of(Verdict.of(Validity.VALID)),
                List.of(),
                List.of(new Warning(kind, "It happened.")),
                bare.evidence(),
                bare.metrics(),
                bare.coverage(),
                Optional.empty(),
                true,
                isStrict);
    }

    @ParameterizedTest
    @CsvSource({
        "BREAKS_MAELSTROM, INVALID, INVALID",
        "MISTAKE, INVALID, VALID",
        "MALFORMED_RESPONSE, INVALID, VALID",
        "MUTED, UNKNOWN, VALID",
        "SLOW_START, UNKNOWN, VALID",
        "ENDLESS_RETRY, UNKNOWN, VALID",
        "OTHER_VERDICT, UNKNOWN, VALID",
        "UNDONE_TASK, UNKNOWN, VALID",
        "SECOND_REPLY, VALID, VALID",
        "SUSPECTED_HANG, VALID, VALID"
    })
    void theKindOfAWarningDecidesATestThatTheCheckersAccept(Warning.Kind kind, Status strict, Status lenient) {
        assertEquals(strict, accepted(kind, true).status());
        assertEquals(lenient, accepted(kind, false).status());
    }

    @Test
    void aViolationNamesAndExplainsTheFailure() {
        TestResult result = accepted(Warning.Kind.MALFORMED_RESPONSE, true);

        assertEquals("malformed-response", FailureKind.of(result).toString());
        assertEquals("It happened.", result.explanations().get(0).text());
    }

    @Test
    void aDoubtIsNeitherAFailureNorAReasonForAnotherSeed() {
        TestResult result = accepted(Warning.Kind.SLOW_START, true);

        assertFalse(FailureKind.of(result).isFailure());
        assertFalse(result.areNodesToBlame());
        assertTrue(result.hasFoundNothing());
        assertFalse(result.lacksOnlyFaults());
    }
}
