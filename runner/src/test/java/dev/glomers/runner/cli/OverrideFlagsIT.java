package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.report.command.RerunCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Test options as flags of {@code glomers run}. */
final class OverrideFlagsIT {
    /** Flooding meets this limit on a line, but not if all nodes are neighbours. */
    private static final String FLOOD = """
        question: Is flooding cheap?
        workload: broadcast
        node: {program: broadcast, args: {strategy: flood}}
        options: {node-count: 6, time-limit: 2, rate: 20, topology: total}
        expectations: {msgs-per-op: "< 12"}
        """;

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void forgetTheCommandLine() {
        ProcessArguments.set(List.of());
    }

    private Printed run(int exitCode, String experiment, String... flags) throws IOException {
        Path file = Files.writeString(directory.resolve("trial.yaml"), experiment);
        List<String> line = new ArrayList<>(
                List.of("run", file.toString(), "--no-shrink", "--results=" + directory.resolve("results")));
        line.addAll(List.of(flags));
        ProcessArguments.set(line);
        Printed printed = Printed.asTyped(line);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed;
    }

    private Run newest() {
        return Archive.read(Archive.open(directory.resolve("results")).runs().get(0));
    }

    @Test
    void aChangedChallengeSaysSoAndItsCommandsRepeatTheChange() throws IOException {
        Printed printed = run(0, "{challenge: 3b, node: broadcast}", "--time-limit", "2s", "--overtaking");

        Run run = newest();
        CellRecord cell = run.cells().get(0);
        assertTrue(printed.out().replaceAll("\\s+", " ").contains("not the official challenge"), printed.out());
        assertTrue(run.manifest().question().contains("changed: time-limit to 2"));
        assertEquals("2", cell.parameters().get("time-limit"));
        String again =
                RerunCommands.of(cell, run.manifest(), run.directory()).get(0).glomers();
        assertTrue(again.contains("--time-limit 2s") && again.contains("--overtaking"), again);
    }

    @Test
    void theUsersLimitIsJudgedUnderAnyFlagButQuick() throws IOException {
        run(1, FLOOD, "--time-limit", "3");
        assertEquals(Outcome.FAILED, newest().outcome());

        run(0, FLOOD.replace("time-limit: 2", "time-limit: 6"), "--quick");
    }

    @Test
    void aChallengesLimitUnderOtherConditionsLeavesTheTestUndecided() throws IOException {
        String challenge = "{challenge: 3d, node: broadcast}";
        String sentence = "cannot be judged, because this test has node-count 3 instead of 25";

        // The second run reuses the result of the first.
        for (int i = 0; i < 2; i++) {
            Printed printed = run(4, challenge, "--node-count", "3", "--time-limit", "1");
            assertTrue(printed.out().contains("? undecided"), printed::toString);
            assertTrue(newest().cells().get(0).explanation().contains(sentence), printed::toString);
        }

        Run run = newest();
        Path stored = Archive.cellFolder(run.directory(), run.cells().get(0).id());
        Printed replayed = Printed.by("replay", stored.toString(), "--results=" + directory.resolve("results"));
        assertEquals(4, replayed.exitCode(), replayed::toString);
    }

    @Test
    void aFailureCountsBesideAChallengesLimitThatCannotBeJudged() throws IOException {
        String challenge = "{challenge: 3d, node: broadcast, expectations: {ops: '> 5000'}}";

        Printed printed = run(1, challenge, "--node-count", "3", "--time-limit", "1");

        assertFalse(newest().cells().get(0).explanation().contains("cannot be judged"), printed::toString);
    }

    @Test
    void aPassWithAnotherOptionNeitherClearsAFailureNorResumesWithoutIt() throws IOException {
        run(1, FLOOD);
        run(0, FLOOD, "--topology", "line");
        Run onLine = newest();
        assertEquals(2, onLine.cells().get(0).expectations().size());

        run(2, FLOOD, "--resume", onLine.directory().toString());
        assertTrue(run(0, FLOOD, "--failed", "--topology", "line").out().contains("Nothing failed"));
        run(1, FLOOD, "--failed");
    }

    @Test
    void aFlagSelectsOneValueOfTheMatrix() throws IOException {
        String matrix = FLOOD + "matrix: {latency: [10, 100]}";

        String plan = run(0, matrix, "--latency", "0.1s", "--dry-run").out();

        assertTrue(plan.startsWith("latency=100 ") && plan.contains("1 test "), plan);
        assertTrue(run(2, matrix, "--latency", "50").err().contains("10 or 100"));
    }

    @Test
    void optionsThatDoNotFitAreRefusedBeforeTheRunBegins() throws IOException {
        run(2, FLOOD, "--latency-dist", "exponential");
        run(2, FLOOD, "--topology", "tre4");
        run(2, "{question: Q, workload: lin-kv, node: lin-kv, options: {concurrency: 10}}", "--node-count", "3");

        assertFalse(Files.exists(directory.resolve("results/trial")));
    }
}
