package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.cli.common.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Luck does not decide whether a counter in seq-kv passes challenge 4. */
final class StaleReadsIT {
    private static final String CASE = "4-g-counter-stale-reads";
    private static final Path NODE =
            Path.of("src/test/resources/nodes/stored_counter.py").toAbsolutePath();

    @TempDir
    private Path results = Path.of("");

    private Printed run(String way, String... flags) {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
        List<String> line = new ArrayList<>(List.of("run", "../experiments/gossip-glomers.yaml", "--only=" + CASE));
        line.addAll(List.of("--node=" + NODE + " " + way, "--time-limit=2", "--no-shrink", "--results=" + results));
        line.addAll(List.of(flags));
        return Printed.by(line);
    }

    private static void assertStale(Printed printed) {
        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        assertTrue(printed.out().contains("an old value of key"), printed::toString);
    }

    @ParameterizedTest
    @CsvSource({"plain, 1", "plain, 2", "plain, 3", "same-cas, 1"})
    void aFinalReadThatMayBeStaleFails(String way, int seed) {
        assertStale(run(way, "--seed=" + seed));
    }

    @Test
    void aReplayFailsInTheSameWay() {
        assertStale(run("plain", "--seed=4"));
        Path test = Archive.cellFolder(Archive.open(results).runs().get(0), CASE);

        Printed replay = Printed.by("replay", test.toString(), "--results=" + results.resolve("replay"));

        assertEquals(ExitCode.MISSED.code(), replay.exitCode(), replay::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"write", "cas", "poll", "insist"})
    void aNodeThatCatchesUpPasses(String way) {
        Printed printed = run(way, "--seed=1");

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
    }
}
