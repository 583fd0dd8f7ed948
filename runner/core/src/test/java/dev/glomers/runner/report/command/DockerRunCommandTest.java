package dev.glomers.runner.report.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class DockerRunCommandTest {
    private static final String START = "docker run --rm -v \"$PWD/results:/results\" ";
    private static final String IN_CLONE = "docker run --rm -v \"$PWD:/work\" ";
    private static final String COMMIT = "0123456789abcdef0123456789abcdef01234567";
    private static final Path PROJECT = Path.of("/home/ann/my work");
    private static final List<String> EXAMPLE = List.of("--program", "echo");
    private static final RunInputs SHIPPED = inputs("echo.yaml", List.of(), null, false);

    private static RunInputs inputs(
            String experiment, List<Path> paths, @Nullable Path project, boolean isInContainer) {
        return new RunInputs(
                Path.of(experiment),
                paths,
                Optional.ofNullable(project),
                Optional.of(COMMIT),
                Optional.of(COMMIT),
                List.of(),
                isInContainer);
    }

    private static RunInputs inProject(String experiment) {
        return inputs(experiment, List.of(PROJECT), PROJECT, false);
    }

    private static RerunCommands startedIn(Path folder, RunInputs inputs, String... argv) {
        return only(ways("embedded", inputs, Map.of(RunManifest.FOLDER, folder.toString()), List.of(argv), EXAMPLE));
    }

    private static List<RerunCommands> ways(String engine, RunInputs inputs, Map<String, String> facts, String argv) {
        return ways(engine, inputs, facts, List.of(argv.split(" ", -1)), EXAMPLE);
    }

    /** The commands with {@code docker run}, for a test with the id {@code 1a} and these flags for its node. */
    private static List<RerunCommands> ways(
            String engine, RunInputs inputs, Map<String, String> facts, List<String> argv, List<String> node) {
        SortedMap<String, String> provenance = inputs.facts();
        provenance.putAll(facts);
        String harness = engine.equals("embedded") ? "bench 1.1.0" : "maelstrom 0.2.4";
        RunManifest manifest = new RunManifest(
                "echo",
                "1",
                "?",
                "",
                engine,
                "",
                harness,
                provenance,
                7,
                argv,
                List.of(),
                null,
                Instant.EPOCH,
                null,
                List.of(),
                null,
                List.of());
        CellRecord cell = new CellRecord(
                "1a",
                "",
                new TreeMap<>(),
                CellStatus.VALID,
                Grade.NONE,
                List.of(),
                new TreeMap<>(),
                1L,
                engine,
                harness,
                Stream.concat(Stream.of("test", "-w", "echo"), node.stream()).toList(),
                0,
                Instant.EPOCH,
                Duration.ZERO,
                "",
                List.of(),
                1,
                null,
                null,
                null,
                List.of(),
                null,
                null);
        return RerunCommands.of(cell, manifest, Path.of("/results/echo/1")).stream()
                .filter(way -> way.engine().equals(RerunCommands.DOCKER_RUN))
                .toList();
    }

    private static RerunCommands only(List<RerunCommands> ways) {
        assertEquals(1, ways.size(), ways::toString);
        return ways.get(0);
    }

    @Test
    void aCellOfTheBenchWithAShippedExperimentNeedsNoFiles() {
        assertEquals(
                START + "glomers run echo --engine simulator --cell 1a --seed 7 --fresh",
                only(ways("embedded", SHIPPED, Map.of(), "run echo")).glomers());
    }

    @Test
    void theLineHasEverythingThatChangesTheHistoryOfMaelstrom() {
        Map<String, String> facts = Map.of(
                "clock", "virtual",
                "glomers-version", "1.6.0",
                "image", "mine",
                "image-with-node-jar", "glomers-node:1-2",
                "maelstrom-patch", "off",
                "maelstrom-plots", "all");

        RerunCommands way = only(ways("docker", SHIPPED, facts, "run echo --harness-memory=300MiB --quick --jobs 2"));

        assertEquals(
                START + "-e MAELSTROM_PLOTS=all glomers-node:1-2 run echo --engine maelstrom --cell 1a --clock virtual"
                        + " --seed 7 --fresh --harness-memory 300MiB --no-maelstrom-patch --quick",
                way.glomers());
        assertFalse(way.note().contains("differ"), way.note());
    }

    @Test
    void onlyTheProjectIsMountedAndANodeOfMaelstromGetsItsPlace() {
        RerunCommands way = only(ways(
                "docker",
                inProject(PROJECT + "/experiments/echo.yaml"),
                Map.of(RunManifest.FOLDER, PROJECT.toString()),
                List.of("run", "experiments/echo.yaml"),
                List.of("--bin", "/node/Echo")));

        assertEquals(
                IN_CLONE + "--tmpfs /node:exec,mode=1777 glomers run experiments/echo.yaml --engine maelstrom"
                        + " --cell 1a --seed 7 --fresh",
                way.glomers());
        assertTrue(way.note().contains("a clone at the commit 0123456789ab."), way.note());
        assertTrue(way.note().contains("on the real clock, so the history will differ"), way.note());
    }

    @Test
    void everySpellingOfTheProjectLeadsToTheClone() {
        String line = IN_CLONE + "glomers run echo --engine simulator --cell 1a --seed 7 --fresh --node ";
        Path beside = PROJECT.resolveSibling("glomers");
        RunInputs inputs = inProject("echo.yaml");

        assertEquals(
                line + "/work",
                startedIn(beside, inputs, "run", "echo", "--node", "../my work").glomers());
        assertEquals(
                line + "3=/work/node.py",
                startedIn(PROJECT, inputs, "run", "echo", "--node=3=" + PROJECT + "/node.py")
                        .glomers());
    }

    @Test
    void relativePathsKeepTheirMeaningAboveAndBelowTheProjectsRoot() {
        RunInputs inputs = inProject(PROJECT + "/sub/echo.yaml");
        String flags = " --engine simulator --cell 1a --seed 7 --fresh --node ";

        assertEquals(
                IN_CLONE + "-w /work/sub -e GLOMERS_RESULTS=/work/results glomers run echo.yaml" + flags + "..",
                startedIn(PROJECT.resolve("sub"), inputs, "run", "echo.yaml", "--node", "..")
                        .glomers());
        assertEquals(
                "docker run --rm -v \"$PWD:/work/my work\" -e 'GLOMERS_RESULTS=/work/my work/results' glomers run"
                        + " 'my work/sub/echo.yaml'" + flags + "'my work'",
                startedIn(Path.of("/home/ann"), inputs, "run", "my work/sub/echo.yaml", "--node", "my work")
                        .glomers());
    }

    @Test
    void aRevisionIsNamedByItsCommitSinceACloneHasOtherBranches() {
        String line = startedIn(PROJECT, inProject("echo.yaml"), "run", "echo", "--revision", "my-branch")
                .glomers();

        assertTrue(line.endsWith(" --revision " + COMMIT), line);
    }

    @Test
    void filesOutsideOfAnyProjectAreNeverMounted() {
        RunInputs scattered = inputs("/a/b/echo.yaml", List.of(Path.of("/a/b"), Path.of("/c/d")), null, false);

        RerunCommands way = startedIn(PROJECT, scattered, "run", "/a/b/echo.yaml");

        assertEquals("", way.glomers());
        assertTrue(way.note().contains("one repository"), way.note());
    }

    @Test
    void aFileThatWasMountedIntoAContainerIsExpectedInTheCurrentDirectory() {
        RunInputs inputs = inputs("/echo.yaml", List.of(Path.of("/echo.yaml")), Path.of("/"), true);

        assertEquals(
                IN_CLONE + "glomers run echo.yaml --engine simulator --cell 1a --seed 7 --fresh",
                startedIn(Path.of("/work"), inputs, "run", "/echo.yaml").glomers());
    }
}
