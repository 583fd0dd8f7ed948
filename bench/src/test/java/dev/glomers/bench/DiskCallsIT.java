package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes and syncs take time in a test without faults, and a sync covers only what it covers in Linux. */
class DiskCallsIT {
    @TempDir
    Path directory;

    private BenchRun flushingStore(String flags, String call, String variant) {
        return DiskRuns.test(
                directory,
                "--node-count 1 --concurrency 4 --rate 300 --time-limit 1 --seed 1 " + flags,
                DiskRuns.fixture("flushing_store.py"),
                call,
                variant);
    }

    @ParameterizedTest
    @CsvSource({"write, 0", "fsync, 0", "O_DSYNC, 0", "write, 1", "fsync, 1"})
    void requestsArriveDuringACallWhetherOrNotTheDiskIsSimulated(String call, int syncDelay) {
        BenchRun wrong = flushingStore("--sync-delay " + syncDelay, call, "wrong");
        assertEquals(1, wrong.exitCode(), wrong::toString);
        assertNotEquals("0", wrong.result("workload", "lost-count"), wrong::toString);

        BenchRun correct = flushingStore("--sync-delay " + syncDelay, call, "correct");
        assertEquals(0, correct.exitCode(), correct::toString);
    }

    @Test
    void theSeedDecidesHowLongCallsTake() {
        String first = flushingStore("--latency 1", "write", "wrong").text("history.edn");

        assertEquals(first, flushingStore("--latency 1", "write", "wrong").text("history.edn"));
    }

    @ParameterizedTest
    @CsvSource({"syncfs-of-storage, 0", "syncfs-of-shm, 1", "syncfs-of-pipe, 1", "fsync-of-path, 1"})
    void aSyncOfSomethingElseMakesNothingDurable(String sync, String lost) {
        String events = "1000 client 0 add 1\n1100 start-power-failure n0\n1200 stop-power-failure\n";

        BenchRun run = DiskRuns.scenario(directory, events, DiskRuns.fixture("chosen_sync.py"), sync);

        assertEquals(lost, run.result("workload", "lost-count"), run::toString);
    }
}
