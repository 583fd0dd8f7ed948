package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.cli.Bench;
import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bench shrink} as a user runs it. */
class ShrinkIT {
    @TempDir
    Path directory;

    @Test
    void aFailingTestBecomesAFileThatFailsInOneOp() throws IOException {
        BenchRun shrunk = BenchRun.of(
                directory, "shrink -w echo --program unique-ids --node-count 3 --time-limit 5 --seed 1 --trials 200");
        assertEquals(Bench.VALID, shrunk.exitCode(), shrunk::toString);
        // The last comments say where the scenario has come from.
        String scenario = Files.readString(directory.resolve("shrunk.txt")).split("\n#: ", 2)[0];
        assertEquals(
                1, scenario.lines().filter(line -> line.contains(" client ")).count(), scenario);
        assertTrue(shrunk.console().contains(scenario.replaceAll("(?m)^(?=.)", "  ")), shrunk::toString);
        assertTrue(shrunk.console().contains("Look at it: shrunk.svg"), shrunk::toString);
        assertTrue(shrunk.console().contains("bench orders "), shrunk::toString);
        assertTrue(Files.readString(directory.resolve("shrunk.svg")).contains("✗ Process "), "with what is wrong");
        assertTrue(Files.exists(directory.resolve("shrunk.html")), "to look around in");
        assertEquals(
                Bench.INVALID,
                BenchRun.of(directory, "test --scenario shrunk.txt").exitCode());
        BenchRun again = BenchRun.of(directory, "shrink --scenario shrunk.txt --trials 20 --scenario-out again.txt");
        assertEquals(scenario, Files.readString(directory.resolve("again.txt")).split("\n#: ", 2)[0], again::toString);
    }

    @Test
    void aSearchKeepsToItsTrialsAndSaysIfItHasRemovedNothing() {
        String shrink = "shrink -w echo --program unique-ids --node-count 3 --time-limit 5 --seed 1 --trials ";

        BenchRun none = BenchRun.of(directory, shrink + 0);
        BenchRun one = BenchRun.of(directory, shrink + 1);

        assertTrue(none.console().contains("No op, fault or node was removed in 0 trials"), none::toString);
        assertTrue(one.console().contains("Smallest after 1 trial: 1 op"), one::toString);
        assertTrue(one.console().contains("The search ended early."), one::toString);
    }

    @Test
    void theStoreOfAFailedTestIsEnough() throws IOException {
        BenchRun failed = BenchRun.of(
                directory,
                "test -w echo --program broadcast --node-count 3 --time-limit 5 --latency 10 --latency-dist uniform"
                        + " --nemesis partition,kill --seed 1 -- --strategy star");
        assertEquals(Bench.INVALID, failed.exitCode(), failed::toString);
        BenchRun shrunk = BenchRun.of(directory, "shrink store/latest --trials 20");
        assertEquals(Bench.VALID, shrunk.exitCode(), shrunk::toString);
        assertTrue(shrunk.console().contains("\nFails: "), shrunk::toString);
        assertTrue(
                Files.readString(directory.resolve("shrunk.txt"))
                        .contains(" --no-strict --fault-model 7 -- --strategy star\n"),
                shrunk::toString);

        BenchRun.of(directory, "test -w echo --program echo --time-limit 1 --seed 1");
        BenchRun passed = BenchRun.of(directory, "shrink store/latest");
        assertEquals(Bench.UNKNOWN, passed.exitCode(), passed::toString);
        assertTrue(passed.console().contains("\nThis test does not fail with --seed 1"), passed::toString);
        BenchRun nothing = BenchRun.of(directory, "shrink store");
        assertEquals(Bench.BAD_ARGUMENTS, nothing.exitCode(), nothing::toString);
        assertTrue(nothing.console().contains("store: expected the store of a test"), nothing::toString);
    }

    @Test
    void aTestThatPassesIsNotShrunk() {
        BenchRun run = BenchRun.of(directory, "shrink -w echo --program echo --time-limit 2 --seed 1");
        assertEquals(Bench.UNKNOWN, run.exitCode(), run::toString);
        assertTrue(run.console().contains("This test does not fail"), run::toString);
    }

    @Test
    @Tag("long")
    void whatBreaksAProcessIsShrunkOnTheRealClock() throws IOException {
        String node = Path.of("src/test/resources/nodes/wrong-echo.sh")
                .toAbsolutePath()
                .toString();
        BenchRun shrunk = BenchRun.of(
                directory,
                "shrink -w echo --bin " + node
                        + " --node-count 2 --rate 20 --time-limit 1 --seed 1 --clock real --trials 60 --fails 2/2");
        assertEquals(Bench.VALID, shrunk.exitCode(), shrunk::toString);
        String scenario = Files.readString(directory.resolve("shrunk.txt"));
        // Every fifth answer of a node is wrong.
        assertEquals(
                5, scenario.lines().filter(line -> line.contains(" client ")).count(), scenario);
        assertTrue(scenario.contains("--bin " + node + " --clock real"), scenario);
    }

    @Test
    @Tag("short")
    void aProcessInVirtualTimeFailsAgainInAnyFolderAfterShrinking(@TempDir Path other) throws IOException {
        needs(Need.VIRTUAL_TIME);
        for (String file : List.of("sends-once.sh", "node.sh")) {
            Files.copy(Path.of("src/test/resources/nodes", file), directory.resolve(file), COPY_ATTRIBUTES);
        }
        BenchRun shrunk = BenchRun.of(
                directory,
                "shrink -w broadcast --bin sends-once.sh --node-count 3 --rate 10 --time-limit 5"
                        + " --nemesis partition --nemesis-interval 1 --seed 1 --trials 100");
        assertEquals(Bench.VALID, shrunk.exitCode(), shrunk::toString);
        assertFalse(shrunk.console().contains("unit test"), shrunk::toString);
        String scenario = Files.readString(directory.resolve("shrunk.txt"));
        assertEquals(
                2, scenario.lines().filter(line -> line.contains(" client ")).count(), scenario);
        assertTrue(scenario.contains("--bin ./sends-once.sh --node-count 2"), scenario);
        List<String> run =
                List.of("test", "--scenario", directory.resolve("shrunk.txt").toString());
        BenchRun first = BenchRun.of(other, run);
        assertEquals(Bench.INVALID, first.exitCode(), first::toString);
        String history = first.text("history.edn");
        assertEquals(history, BenchRun.of(other, run).text("history.edn"));
    }

    @Test
    void howOftenItMustFailIsAShareOfItsPlays() {
        BenchRun run = BenchRun.of(directory, "shrink -w echo --program echo --fails 3/2");
        assertEquals(Bench.BAD_ARGUMENTS, run.exitCode(), run::toString);
        assertTrue(run.console().contains("expected K/N with K up to N, such as 2/3"), run::toString);
    }
}
