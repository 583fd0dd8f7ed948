package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.sim.DiskWords;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A kill can end a write between two pages. Each record of the store has 10,000 bytes. */
class TornWriteIT {
    private static final String STORE = DiskRuns.fixture("long_records.py");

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
        return DiskRuns.scenario(directory, events, STORE, call, variant);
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

    /** The first record has three pages. */
    @ParameterizedTest
    @CsvSource({"'', 4096", ":seed 1, 8192", ":seed 2, 4096", ":seed 6, 4096", ":seed 8, 8192"})
    void theSeedDecidesHowManyPagesAreWritten(String seed, int size) {
        String events = "1000 kill n0 {:at \"writes log\", :torn true %s}\n1100 client 0 add 1\n2000 start n0\n";

        BenchRun run = DiskRuns.scenario(directory, events.formatted(seed), STORE, "write", "repair");

        assertTrue(run.text("node-logs/n0.log").contains("size " + size), run::toString);
    }

    @Test
    void aSeedWithoutATearIsRefused() {
        BenchRun run = DiskRuns.scenario(directory, "1000 kill n0 {:seed 7}\n", STORE, "write");

        assertTrue(run.console().replaceAll("\\s+", " ").contains("the :seed of kill needs :torn"), run::toString);
    }

    @Test
    void theTornKillsOfTheNemesisHaveSeeds() {
        String flags = "--node-count 1 --concurrency 10 --rate 50 --time-limit 6 --seed 2 --nemesis kill"
                + " --nemesis-interval 0.2 --nemesis-timing episodes";

        BenchRun run = DiskRuns.test(directory, flags, STORE, "write", "repair");

        List<Boolean> seeded = run.history().nemesisOps().stream()
                .map(op -> FaultParameters.of(op.value()))
                .filter(parameters -> parameters.isSet(FaultParameters.TORN))
                .map(parameters -> parameters.number(FaultParameters.SEED).isPresent())
                .distinct()
                .toList();
        assertEquals(0, run.exitCode(), run::toString);
        assertEquals(List.of(true), seeded);
    }

    @Test
    void thePagesOfATornWriteAreNotDurable() {
        BenchRun run = killInSecondAdd(true, "3000 start-power-failure n0\n3100 stop-power-failure", "writev", "trust");

        assertTrue(DiskRuns.events(run).stream().anyMatch(event -> event.kind().isLoss()), run::toString);
        assertTrue(run.text("node-logs/n0.log").contains("size 10000"), run::toString);
    }
}
