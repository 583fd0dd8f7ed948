package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.StartDate;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults of a node's power, disk and clock, with a node that keeps a set in a file. */
class MachineFaultsIT {
    private static final String NODE =
            Path.of("src/test/resources/nodes/file-set.py").toAbsolutePath().toString();

    private static BenchRun run(Path directory, String nemesis, String arguments) {
        return BenchRun.of(
                directory,
                "test -w g-set --clock virtual --node-count 1 --rate 20 --time-limit 10 --seed 1 --nemesis-interval 2"
                        + " --nemesis " + nemesis + " --bin " + NODE + arguments);
    }

    @ParameterizedTest
    @CsvSource({"kill, '', true", "power-failure, '', false", "power-failure, ' -- sync', true"})
    void onlyAPowerFailureLosesWhatWasNotSynced(
            String nemesis, String arguments, boolean isValid, @TempDir Path directory) {
        BenchRun run = run(directory, nemesis, arguments);

        assertEquals(isValid ? 0 : 1, run.exitCode(), run::toString);
        assertTrue(run.text("history.txt").contains(":killed"), run::toString);
    }

    @Test
    void nothingCanBeWrittenToAFullDisk(@TempDir Path directory) {
        BenchRun run = run(directory, "disk-full", "");

        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(run.text("history.edn").contains("No space left on device"), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"2500, true", "1500, false"})
    void aNodeFindsItsDiskFullFromItsFirstCall(int endMs, boolean isFull, @TempDir Path directory) {
        String events = "1000 kill n0\n1100 start-disk-full n0\n2000 start n0\n" + endMs + " stop-disk-full\n";
        String program = """
                import os, sys
                print("is full:", os.statvfs(os.environ["GLOMERS_STORAGE"]).f_bfree == 0, file=sys.stderr)
                exec(open(sys.argv[1]).read())
                """;

        BenchRun run = DiskRuns.scenario(directory, events, "-c", program, DiskRuns.fixture("chosen_sync.py"));

        assertEquals(isFull, run.text("node-logs/n0.log").contains("is full: True"), run::toString);
    }

    @Test
    void theNemesisAlsoSetsTheClockBack(@TempDir Path directory) {
        BenchRun run = run(directory, "clock-jump", "");

        long start = StartDate.USUAL.getEpochSecond();
        assertTrue(run.text("node-logs/n0.log").lines().anyMatch(time -> Long.parseLong(time) < start), run::toString);
    }
}
