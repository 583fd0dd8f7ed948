package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.sim.DiskWords;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A kill can end a write between two pages. Each record of the store has 10,000 bytes. */
class TornWriteIT {
    @TempDir
    Path directory;

    private BenchRun killInSecondAdd(boolean isTorn, String restart, String call, String variant) {
        String events = """
                1000 client 0 add 1
                2000 kill n0 {:at "writes log", :torn %s}
                2100 client 0 add 2
                %s
                9000 client 0 add 3
                """.formatted(isTorn, restart);
        return DiskRuns.scenario(directory, events, DiskRuns.fixture("long_records.py"), call, variant);
    }

    @ParameterizedTest
    @CsvSource({
        "true, write, trust, 12288, 1",
        "true, writev, trust, 12288, 1",
        "true, pwrite, trust, 12288, 1",
        "true, write, repair, 12288, 0",
        "false, write, trust, 10000, 0"
    })
    void aStoreThatAppendsToATornRecordLosesTheNextOne(
            boolean isTorn, String call, String variant, int size, String lost) {
        BenchRun run = killInSecondAdd(isTorn, "3000 start n0", call, variant);

        assertEquals(lost, run.result("workload", "lost-count"), run::toString);
        assertTrue(run.text("node-logs/n0.log").contains("size " + size), run::toString);
        assertEquals(isTorn, DiskWords.position(DiskRuns.events(run)).endsWith("in the middle of a write to log"));
    }

    @Test
    void thePagesOfATornWriteAreNotDurable() {
        BenchRun run = killInSecondAdd(true, "3000 start-power-failure n0\n3100 stop-power-failure", "writev", "trust");

        assertTrue(DiskRuns.events(run).stream().anyMatch(event -> event.kind().isLoss()), run::toString);
        assertTrue(run.text("node-logs/n0.log").contains("size 10000"), run::toString);
    }
}
