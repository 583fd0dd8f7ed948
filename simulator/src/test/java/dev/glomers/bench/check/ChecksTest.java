package dev.glomers.bench.check;

import static dev.glomers.checkers.HistoryNotation.history;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnPath;
import dev.glomers.checkers.edn.Keyword;
import org.junit.jupiter.api.Test;

class ChecksTest {
    private static Verdict check(String workload, String drawing) {
        return Checkers.ofWholeTest(workload, CheckOptions.DEFAULT).check(history(drawing));
    }

    private static String part(Verdict verdict, String name) {
        return Edn.write(verdict.results().get(Keyword.of(name)));
    }

    @Test
    void theWorstPartDecides() {
        // The workload can't tell, but no read was ever answered.
        Verdict verdict = check("broadcast", "0: |-broadcast 1-|  |-read-X");
        assertEquals(true, part(verdict, "workload").startsWith("{:valid? :unknown"));
        assertEquals(true, part(verdict, "stats").startsWith("{:valid? false"));
        assertEquals(Validity.INVALID, verdict.validity());
        assertEquals(
                "[:exceptions, :stats, :availability, :workload]",
                verdict.results().keySet().toString());
    }

    @Test
    void aCheckerThatCrashesIsUnknownAndTheOthersStillRun() {
        Verdict verdict = check("unique-ids", "0: |-generate => 1-|  |-generate => \"a\"-|");
        assertEquals(Validity.UNKNOWN, verdict.validity());
        assertEquals("{:valid? true, :ok-fraction 1.0}", part(verdict, "availability"));
        Object error = EdnPath.at(verdict.toEdn(), "workload", "error");
        // The history is the reason, so neither the type of the exception nor a stack trace would help.
        assertTrue(Edn.write(error).startsWith("{:cause \"expected two values that can be compared"), Edn.write(error));
        assertFalse(Edn.write(error).contains("java"), Edn.write(error));
    }

    @Test
    void atRateZeroBroadcastIsUnknownAndTheOthersAreValid() {
        String finalReads = "0: |-read => []-|";
        assertEquals(Validity.UNKNOWN, check("broadcast", finalReads).validity());
        assertEquals(Validity.UNKNOWN, check("g-set", finalReads).validity());
        assertEquals(Validity.VALID, check("echo", "").validity());
        assertEquals(Validity.VALID, check("unique-ids", "").validity());
        assertEquals("{:valid? true, :ok-fraction 1}", part(check("echo", ""), "availability"));
        assertEquals(true, part(check("echo", ""), "stats").endsWith(":by-f {}}"));
    }

    @Test
    void theSameHistoryGivesTheSameBytes() {
        String drawing = """
                0: |-add 1-|  |-read => [2 1]-|  |-read => [1]-|
                1: |-add 2-|     |-read => [2]-|
                """;
        assertEquals(
                Edn.pretty(check("g-set", drawing).toEdn()),
                Edn.pretty(check("g-set", drawing).toEdn()));
    }
}
