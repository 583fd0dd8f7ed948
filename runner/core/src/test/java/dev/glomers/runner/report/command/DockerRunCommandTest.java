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
import org.junit.jupiter.api.Test;

final class DockerRunCommandTest {
    private static final String START = "docker run --rm -v \"$PWD/results:/results\" ";
    private static final RunInputs SHIPPED =
            new RunInputs(Path.of("echo.yaml"), List.of(), Optional.empty(), new TreeMap<>(), false);

    /** The commands that begin with {@code docker run} or contain it, for a cell with the id {@code 1a}. */
    private static List<RerunCommands> ways(String engine, RunInputs inputs, Map<String, String> facts, String argv) {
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
                List.of(argv.split(" ", -1)),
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
                List.of("test", "-w", "echo", "--program", "echo"),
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
                .filter(way -> (way.glomers() + way.harness()).contains("docker run"))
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
                        + " --seed 7 --fresh --harness-memory=300MiB --no-maelstrom-patch --quick",
                way.glomers());
        assertFalse(way.note().contains("differ"), way.note());
    }

    /** The run records no version, so its image knows only the old names of the engines. */
    @Test
    void theUsersFilesAreMountedWhereTheyWereAndTheCellsNodeAlsoAsNode() {
        SortedMap<Path, List<String>> nodes =
                new TreeMap<>(Map.of(Path.of("/my work/a"), List.of("0", "1a"), Path.of("/my work/b"), List.of("1b")));
        RunInputs inputs = new RunInputs(
                Path.of("/my work/echo.yaml"), List.of(Path.of("/my work")), Optional.empty(), nodes, false);

        RerunCommands way = only(ways("docker", inputs, Map.of("node a-sha256-as-built", "0"), "run echo.yaml"));

        assertEquals(
                START + "-v '/my work:/my work:ro' -v '/my work/a:/node:ro' -e GLOMERS_BUILDS=skip glomers"
                        + " run '/my work/echo.yaml' --engine local --cell 1a --seed 7 --fresh",
                way.glomers());
        assertTrue(way.note().contains("on the real clock, so the history will differ"), way.note());
    }

    @Test
    void aFileThatWasMountedIntoAContainerIsExpectedInTheCurrentDirectory() {
        Path file = Path.of("/echo.yaml");
        RunInputs inputs = new RunInputs(file, List.of(file), Optional.empty(), new TreeMap<>(), true);

        assertEquals(
                START
                        + "-v \"$PWD\"/echo.yaml:/echo.yaml:ro glomers run /echo.yaml --engine simulator --cell 1a --seed 7 --fresh",
                only(ways("embedded", inputs, Map.of(), "run /echo.yaml")).glomers());
    }
}
