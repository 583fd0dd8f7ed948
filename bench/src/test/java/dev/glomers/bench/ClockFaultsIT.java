package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clocks go back as they do in Linux: the wall clock when it is set, and the monotonic clock in a reboot. */
class ClockFaultsIT {
    private static final String STORE = DiskRuns.fixture("stamped_store.py");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"wall-clock, 1", "file-time, 1", "monotonic-clock, 0", "counter, 0"})
    void aClockThatIsSetBackWhileTheNodeIsDownMakesNewDataLookOld(String order, String lost) {
        String events = """
                1000 client 0 add 1
                1100 kill n0
                1200 start-clock-jump n0 {:offset-ms -604800000}
                1300 start n0
                2000 client 0 add 2
                2100 kill n0
                2200 stop-clock-jump
                2300 start n0
                """;

        BenchRun run = DiskRuns.scenario(directory, events, STORE, order);

        assertEquals(lost, run.result("workload", "lost-count"), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"monotonic-clock, 1", "counter, 0"})
    void theMonotonicClockBeginsAgainAfterAPowerFailure(String order, String lost) {
        String events = """
                1000 client 0 add 1
                1100 start-power-failure n0
                1300 stop-power-failure
                2000 client 0 add 2
                2100 kill n0
                2300 start n0
                """;

        BenchRun run = DiskRuns.scenario(directory, events, STORE, order, "sync");

        assertEquals(lost, run.result("workload", "lost-count"), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"-3000, 8", "2000, 3", "86400000, 1"})
    void onlyWaitsForATimeOfTheWallClockFollowIt(long offsetMs, int seconds) {
        assertWaits(seconds, "1000 start-clock-jump n0 {:offset-ms " + offsetMs + "}\n");
    }

    @Test
    void waitsKeepTheirLengthAfterALateReboot() {
        assertWaits(5, "1000 start-power-failure n0\n60000 stop-power-failure\n70000 client 0 read nil\n");
    }

    private void assertWaits(int wallSeconds, String events) {
        BenchRun run = DiskRuns.scenario(directory, events, DiskRuns.fixture("waits.py"));

        List<String> expected = List.of(
                "monotonic duration 5",
                "monotonic semaphore 5",
                "monotonic sleep 5",
                "monotonic timer 5",
                "wall duration 5",
                "wall semaphore " + wallSeconds,
                "wall sleep " + wallSeconds,
                "wall timer " + wallSeconds);
        assertEquals(expected, run.text("node-logs/n0.log").lines().sorted().toList(), run::toString);
    }
}
