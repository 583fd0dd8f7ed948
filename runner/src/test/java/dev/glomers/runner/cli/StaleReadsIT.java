package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.cli.common.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Luck does not decide whether a node that keeps its data in seq-kv passes a challenge. */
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
        Path test = Archive.cellFolder(onlyRun(), CASE);

        Printed replay = Printed.by("replay", test.toString(), "--results=" + results.resolve("replay"));

        assertEquals(ExitCode.MISSED.code(), replay.exitCode(), replay::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"write", "cas", "poll", "insist"})
    void aNodeThatCatchesUpPasses(String way) {
        Printed printed = run(way, "--seed=1");

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
    }

    private Printed runThreeSeeds(String challenge, String way) {
        needs(Need.PYTHON, Need.VIRTUAL_TIME);
        List<String> line =
                new ArrayList<>(List.of("run", "../experiments/gossip-glomers.yaml", "--only=" + challenge));
        line.add("--node=" + NODE.resolveSibling("stored_values.py") + " " + way);
        line.addAll(List.of("--node-count=2", "--rate=14", "--time-limit=2", "--seed=1", "--repeats=3"));
        line.addAll(List.of("--no-shrink", "--results=" + results));
        return Printed.by(line);
    }

    private Path onlyRun() {
        return Archive.open(results).runs().get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3b", "5b"})
    void aCarelessSolutionOfAnotherChallengeFailsEvenWhereItsOwnTestWasLucky(String challenge) {
        Printed printed = runThreeSeeds(challenge, "careless");

        List<CellRecord> tests = Archive.read(onlyRun()).cells();
        assertEquals(
                Collections.nCopies(3, Outcome.FAILED),
                tests.stream().map(CellRecord::outcome).toList(),
                printed::toString);
        CellRecord lucky = tests.stream()
                .filter(test -> test.argv().contains("--stale-reads"))
                .findFirst()
                .orElseThrow();
        assertTrue(lucky.explanation().contains("the oldest answers that seq-kv may give"), lucky::explanation);
        Path files = Archive.cellFolder(onlyRun(), lucky.id());
        assertTrue(Files.isDirectory(files.resolve("tries/own/store")));
        Printed replay = Printed.by("replay", files.toString(), "--results=" + results.resolve("replay"));
        assertEquals(ExitCode.MISSED.code(), replay.exitCode(), replay::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3b", "5b"})
    void aCorrectSolutionOfAnotherChallengePassesWithItsOwnTest(String challenge) {
        Printed printed = runThreeSeeds(challenge, "correct");

        assertEquals(ExitCode.MET.code(), printed.exitCode(), printed::toString);
        for (CellRecord test : Archive.read(onlyRun()).cells()) {
            assertFalse(test.argv().contains("--stale-reads"), test::toString);
            assertFalse(test.warnings().toString().contains("lucky"), test::toString);
        }
    }
}
