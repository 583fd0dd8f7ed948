package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.cli.common.ArchiveAsJson;
import dev.glomers.runner.cli.common.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Real runs whose statuses and grades alone would mislead a reader. */
final class OutcomeCasesIT {
    private static final Path NODES = Path.of("src/test/resources/outcomes").toAbsolutePath();

    @TempDir
    private Path directory = Path.of("");

    private String results() {
        return "--results=" + directory.resolve("results");
    }

    private String experiment(String text) throws IOException {
        return Files.writeString(directory.resolve("case.yaml"), text).toString();
    }

    private Run onlyRun() {
        return Archive.read(Archive.open(directory.resolve("results")).runs().get(0));
    }

    private String kills(String designs, int seconds, int repeats) throws IOException {
        return experiment("""
                question: Which design is cheapest under kills?
                report: {metrics: [msgs-per-op], by: env.DESIGN}
                workload: unique-ids
                node: %s
                options: {node-count: 3, rate: 30, time-limit: %s, nemesis: kill, nemesis-interval: 10, nemesis-timing: regular}
                matrix: {env.DESIGN: [%s]}
                repeats: %s
                """.formatted(NODES.resolve("fragile.py"), seconds, designs, repeats));
    }

    /** Runs until a line of the screen has this text, sends SIGTERM, and returns the rest of the screen. */
    private String stoppedAt(String text, String... arguments) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> line = new ArrayList<>(List.of(java, "-cp", System.getProperty("java.class.path")));
        line.addAll(List.of(Main.class.getName(), "run", "--verbose", "--engine=simulator", results()));
        line.addAll(List.of(arguments));
        Process glomers = new ProcessBuilder(line).redirectErrorStream(true).start();
        try (BufferedReader screen = glomers.inputReader()) {
            assertTrue(screen.lines().anyMatch(each -> each.contains(text)));
            glomers.toHandle().destroy();
            return screen.lines().collect(Collectors.joining("\n"));
        } finally {
            glomers.destroyForcibly().waitFor();
        }
    }

    @Test
    void aDesignWhoseNodesStayDeadFailsAndDoesNotWin() throws IOException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);

        Printed printed =
                Printed.by("run", kills("chatty, fragile", 20, 6), "--seed=7", "--engine=simulator", results());

        Run run = onlyRun();
        long failed = run.count(Outcome.FAILED);
        assertEquals(ExitCode.MISSED.code(), printed.exitCode(), printed::toString);
        assertTrue(0 < failed && failed < 6, printed::toString);
        assertEquals(12 - failed, run.count(Outcome.PASSED));
        String report = Files.readString(run.directory().resolve("report.md"));
        assertFalse(report.contains("fragile has the") || report.contains("fragile | **"), report);

        // Earlier releases did not record why a test is unknown.
        for (CellRecord cell : run.cells()) {
            Path file = Archive.cellFolder(run.directory(), cell.id()).resolve("cell.json");
            ObjectNode json = (ObjectNode) ArchiveAsJson.MAPPER.readTree(Files.readString(file));
            assertEquals(cell.status() == CellStatus.UNKNOWN, json.remove("areNodesToBlame") != null);
            Files.writeString(file, json.put("schema", 1).toString());
        }
        assertEquals(run.cells(), onlyRun().cells());
        assertEquals(failed, RunTable.read(run.directory()).count(Outcome.FAILED));
    }

    @Test
    void aTestThatIsTooShortToProveANodeDeadNamesThatNode() throws IOException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);

        Printed printed =
                Printed.by("run", kills("chatty, doomed", 12, 1), "--seed=7", "--engine=simulator", results());

        CellRecord cell = onlyRun().cells().get(1);
        assertEquals(Outcome.UNDECIDED, cell.outcome(), printed::toString);
        assertTrue(cell.explanation().matches("(?s).*Node n\\d served no request after.*"), cell::explanation);
        assertFalse(cell.explanation().contains("nemesis-interval"), cell::explanation);
    }

    @Test
    void anUndecidedRunExitsLikeAnUndecidedTest() throws IOException {
        String file = experiment("""
                question: Does a test that is too short for its fault decide anything?
                workload: unique-ids
                node: unique-ids
                options: {node-count: 3, time-limit: 1, nemesis: kill, nemesis-warmup: 60}
                repeats: 2
                """);

        Printed run = Printed.by("run", file, "--fail-fast", "--jobs=1", "--engine=simulator", results());

        assertEquals(ExitCode.NOT_JUDGED.code(), run.exitCode(), run::toString);
        assertEquals(2, onlyRun().count(Outcome.UNDECIDED), run::toString);
        Printed test = Printed.by("test", file, "--cell=repeat=1", "--format=json", results());
        assertEquals(ExitCode.NOT_JUDGED.code(), test.exitCode(), test::toString);
        assertEquals(
                "undecided",
                ArchiveAsJson.MAPPER.readTree(test.out()).path("outcome").asString());
    }

    @Test
    void aTuningWhoseCandidatesAreUndecidedHasNotFailed() throws IOException {
        String file = experiment("""
                question: Which latency is cheapest?
                workload: broadcast
                node: {program: broadcast, args: {strategy: epoch}}
                options: {node-count: 2, time-limit: 1, nemesis: kill, nemesis-warmup: 60}
                tune: {max-latency: [500ms, 900ms]}
                """);

        Printed tuned = Printed.by("tune", file, "--trials=2", "--seeds=1", "--check=1", results());

        assertEquals(ExitCode.NOT_JUDGED.code(), tuned.exitCode(), tuned::toString);
    }

    @Test
    void aShardWhoseSearchForRacesWasStoppedIsNotMerged() throws IOException, InterruptedException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
        String file = experiment("""
                question: Do the handlers of this node race?
                workload: echo
                node: %s
                options: {node-count: 1, rate: 5, time-limit: 2}
                race-tests: true
                """.formatted(NODES.resolve("threaded.py")));

        String screen = stoppedAt("Searching for races", file, "--shard=1/1", "--judge-at-merge", "--race-budget=10m");

        Run shard = onlyRun();
        assertEquals(CellStatus.VALID, shard.cells().get(0).status());
        assertEquals(Outcome.UNFINISHED, shard.outcome());
        assertTrue(Files.readString(shard.directory().resolve("cells.csv")).contains(",unfinished,valid,"));
        assertTrue(screen.contains("--resume"), screen);
        Printed merged = Printed.by("merge", shard.directory().toString(), "--results=" + directory.resolve("merged"));
        assertEquals(ExitCode.NOT_JUDGED.code(), merged.exitCode(), merged::toString);
    }

    @Test
    void aRunThatWasStoppedDuringItsBuildIsUnfinishedAndNotDamaged() throws IOException, InterruptedException {
        String file = experiment("""
                question: Does the node answer?
                workload: echo
                node: {command: [./node], build: sleep 600}
                options: {node-count: 1, time-limit: 1}
                """);

        stoppedAt("uilding", file);

        Printed listed = Printed.by("list", "--format=json", results());
        assertEquals(Outcome.UNFINISHED, onlyRun().outcome());
        assertEquals("", listed.err());
        assertEquals(
                1,
                ArchiveAsJson.MAPPER
                        .readTree(listed.out())
                        .path(0)
                        .path("unfinished")
                        .intValue());
    }
}
