package dev.glomers.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.process.ProcessReport.NoOutput;
import dev.glomers.bench.process.nodelog.Panic;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NoOutputTest {
    private static final long SECOND = 1_000_000_000;

    private static String after(double usedSeconds, double waitedSeconds) {
        return of(usedSeconds, waitedSeconds, Optional.empty());
    }

    private static String of(double usedSeconds, double waitedSeconds, Optional<Panic> panic) {
        return new NoOutput(10 * SECOND, (long) (usedSeconds * SECOND), (long) (waitedSeconds * SECOND), panic)
                .explain()
                .why()
                .text();
    }

    @Test
    void aNodeThatWaitedLongerThanItRanIsNotCalledSlow() {
        assertEquals(
                "the machine was too busy, and the node waited 7.5 s for a CPU.\nFix: stop other programs, or use"
                        + " fewer nodes, and run it again.",
                after(2.4, 7.5));
    }

    @Test
    void aNodeThatRanMostOfTheTimeIsCalledSlow() {
        assertEquals(
                "it started too slowly, or is in an endless loop: it printed nothing to stdout in 7.5 s of CPU time, and waited"
                        + " 2.4 s for a CPU.\nHint: do less before the response to init, and flush stdout after it.",
                after(7.5, 2.4));
        assertEquals(
                "it started too slowly, or is in an endless loop: it printed nothing to stdout in 9.8 s of CPU time.\n"
                        + "Hint: do less before the response to init, and flush stdout after it.",
                after(9.8, 0.1));
    }

    @Test
    void aNodeThatNeitherRanNorWaitedHasBufferedOutput() {
        assertEquals(
                "it runs, but printed nothing to stdout.\nHint: flush stdout after each message (Python: print(..., flush=True);"
                        + " Ruby: $stdout.sync = true), or find out what the node waits for.",
                after(0.1, 0.1));
    }

    @Test
    void anErrorInTheLogIsTheMostLikelyReason() {
        Panic panic = new Panic(
                "Python",
                "KeyError: 'port'",
                "KeyError: 'port'",
                "node.py:4",
                "node.py:4",
                Panic.Origin.PROGRAM,
                List.of(),
                true,
                "");
        assertEquals(
                "it printed nothing to stdout after an error: KeyError: 'port' (node.py:4).\nFix: in line 4 of node.py, correct the key 'port',"
                        + " which the dict does not have, or read it with .get.",
                of(2.4, 7.5, Optional.of(panic)));
    }
}
