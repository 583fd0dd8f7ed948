package dev.glomers.runner.report.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.SampleRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RerunCommandsTest {
    private static final Path RUN = Path.of("/home/me/results/broadcast/1");
    private static final RunManifest MANIFEST = SampleRuns.manifest("broadcast", "?", List.of());

    private static RunManifest manifest(SortedMap<String, String> provenance, String... argv) {
        return manifest(MANIFEST.engine(), provenance, argv);
    }

    private static RunManifest manifest(String engine, SortedMap<String, String> provenance, String... argv) {
        return new RunManifest(
                MANIFEST.experiment(),
                MANIFEST.runId(),
                MANIFEST.question(),
                MANIFEST.source(),
                engine,
                MANIFEST.engineReason(),
                MANIFEST.harness(),
                provenance,
                MANIFEST.seed(),
                List.of(argv),
                MANIFEST.plan(),
                null,
                MANIFEST.start(),
                null,
                List.of(),
                MANIFEST.clock(),
                List.of());
    }

    private static List<RerunCommands> ways(@Nullable Long seed, String... argv) {
        return RerunCommands.of(cell(seed, argv), MANIFEST, RUN);
    }

    private static CellRecord cell(@Nullable Long seed, String... argv) {
        return new CellRecord(
                "strategy=star",
                "",
                Collections.emptySortedMap(),
                CellStatus.VALID,
                Grade.NONE,
                List.of(),
                Collections.emptySortedMap(),
                seed,
                "any",
                "any",
                List.of(argv),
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
    }

    private static String harness(List<RerunCommands> ways, String engine) {
        return ways.stream()
                .filter(way -> way.engine().equals(engine))
                .map(RerunCommands::harness)
                .findFirst()
                .orElse("none");
    }

    @Test
    void aCellWithAnOptionOrAFaultOfTheBenchHasNoCommandForMaelstrom() {
        List<String> flags =
                List.of("--jitter 3", "--overtaking", "--nemesis partition,reset", "--latency-dist stragglers");
        for (String flag : flags) {
            String argv = "test -w echo --program echo --seed 1 --rate 5 " + flag;
            assertEquals("none", harness(ways(1L, argv.split(" ", -1)), "local"), flag);
        }
    }

    @Test
    void aCellOfTheBenchCanBeRunOnMaelstromToo() {
        List<RerunCommands> ways = ways(
                17L,
                "test",
                "-w",
                "broadcast",
                "--program",
                "broadcast",
                "--seed",
                "17",
                "--rate",
                "5",
                "--",
                "--strategy",
                "star");
        assertEquals(
                "./glomers test broadcast --program broadcast --seed 17 --rate 5 -- --strategy star",
                harness(ways, "bench"));
        assertEquals(
                "\"$MAELSTROM_HOME\"/maelstrom test -w broadcast --bin node/bin/node --rate 5 -- broadcast --strategy star",
                harness(ways, "local"));
    }

    @Test
    void aCellOfMaelstromCanBeRunOnTheBenchToo() {
        List<RerunCommands> ways =
                ways(null, "test", "-w", "echo", "--bin", "/opt/glomers/node/bin/node", "--rate", "5", "--", "echo");
        assertEquals("./glomers test echo --program echo --rate 5", harness(ways, "bench"));
    }

    @Test
    void anExecutableIsNamedWhereItsPathIsKnown() {
        List<RerunCommands> here = ways(3L, "test", "-w", "echo", "--bin", "/home/me/my node", "--", "-v");
        assertEquals("./glomers test echo --node '/home/me/my node' --seed 3 -- -v", harness(here, "bench"));
        assertEquals("", harness(here, "docker"));
        List<RerunCommands> inContainer = ways(null, "test", "-w", "echo", "--bin", "/node/my-node");
        assertEquals("", harness(inContainer, "local"));
    }

    @Test
    void maelstromsScriptGetsNoFlagThatOnlyTheSimulatorKnows() {
        assertEquals("", harness(ways(1L, "test", "-w", "echo", "--bin", "/x", "--env", "A=1"), "local"));
        assertEquals(
                "\"$MAELSTROM_HOME\"/maelstrom test -w echo --bin /x --rate 5",
                harness(
                        ways(1L, "test", "-w", "echo", "--bin", "/x", "--clock", "real", "--no-strict", "--rate", "5"),
                        "local"));
    }

    @Test
    void aFaultThatMaelstromDoesNotHaveLeavesTheBench() {
        List<RerunCommands> ways = ways(1L, "test", "-w", "echo", "--program", "echo", "--nemesis", "partition,reset");
        assertEquals(List.of("bench"), ways.stream().map(RerunCommands::engine).toList());
    }

    @Test
    void aFaultOfOurPatchHasNoCommandForMaelstromsOwnScript() {
        List<RerunCommands> ways = ways(1L, "test", "-w", "echo", "--program", "echo", "--nemesis", "partition,kill");
        assertEquals(
                List.of("bench", "docker", "local"),
                ways.stream().map(RerunCommands::engine).toList());
        assertEquals("", harness(ways, "local"));
    }

    @Test
    void theExperimentAndTheNodesAreThoseOfTheRun() {
        assertEquals(
                "./glomers run experiments/broadcast.yaml --engine simulator --cell strategy=star --seed 4711 --fresh",
                again("run", "experiments/broadcast.yaml"));
        assertEquals(
                "./glomers run broadcast --engine simulator --cell strategy=star --seed 4711 --fresh --node './my node' --node 5=./kafka",
                again("run", "--node", "./my node", "broadcast", "--node=5=./kafka", "--only", "5a"));
        assertEquals(
                "./glomers run my/broadcast.yaml --engine simulator --cell strategy=star --seed 4711 --fresh --quick",
                again("run", "--label", "broadcast", "--quick", "my/broadcast.yaml"));
        assertEquals(
                "./glomers run broadcast --engine simulator --cell strategy=star --seed 4711 --fresh",
                again("merge", "shards"));
    }

    /** The command that grades the cell of a run that this command line started. */
    private static String again(String... argv) {
        return RerunCommands.of(
                        cell(1L, "test", "-w", "broadcast", "--program", "broadcast"),
                        manifest(MANIFEST.provenance(), argv),
                        RUN)
                .get(0)
                .glomers();
    }

    @Test
    void theCommandThatReproducesTheCellComesFirst() {
        CellRecord cell = cell(1L, "test", "-w", "broadcast", "--program", "broadcast");
        for (String engine : List.of("embedded", "docker", "local")) {
            RunManifest run = manifest(engine, new TreeMap<>(), "run", "broadcast");
            String first = RerunCommands.of(cell, run, RUN).get(0).glomers();
            assertTrue(
                    first.startsWith("./glomers run broadcast --engine " + engine.replace("embedded", "simulator")),
                    first);
        }

        RunInputs inImage = new RunInputs(
                Path.of("broadcast.yaml"),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                true);
        RunManifest run = manifest("local", inImage.facts(), "run", "broadcast");
        String first = RerunCommands.of(cell, run, RUN).get(0).glomers();
        assertTrue(first.startsWith("docker run "), first);
    }

    @Test
    void aTestInVirtualTimeRunsAgainInVirtualTimeOnMaelstrom() {
        RunManifest traced = manifest(new TreeMap<>(Map.of("clock", "virtual")), "run", "broadcast");
        List<RerunCommands> ways =
                RerunCommands.of(cell(1L, "test", "-w", "broadcast", "--program", "broadcast"), traced, RUN);

        for (RerunCommands way : ways) {
            assertEquals(!way.engine().equals("bench"), way.glomers().contains(" --clock virtual"), way.glomers());
        }
    }

    @Test
    void aCommandFirstEntersTheFolderInWhichTheRunWasStarted(@TempDir Path folder) throws IOException {
        Path start = Files.createDirectory(folder.resolve("it's mine"));
        RunManifest known = manifest(
                new TreeMap<>(Map.of(RunManifest.FOLDER, start.toString())),
                "run",
                "--only",
                "broadcast",
                "sub/broadcast.yaml",
                "--node",
                "3d=my node",
                "--fail-disturbed",
                "--quick");
        RerunCommands way = RerunCommands.of(
                        cell(1L, "test", "-w", "echo", "--bin", "/x y"), known, start.resolve("out/broadcast/1"))
                .get(0);

        String enter = "cd '" + start.toString().replace("'", "'\\''") + "' && glomers";
        assertEquals(
                enter + " run sub/broadcast.yaml --engine simulator --cell strategy=star --seed 4711 --fresh"
                        + " --node '3d=my node' --fail-disturbed --quick --results out",
                way.glomers());
        assertEquals(enter + " test echo --node '/x y' --seed 1", way.harness());
    }

    @Test
    void aNodeWhoseFolderIsGoneHasNoCommandForTheTestAlone(@TempDir Path folder) {
        for (Path directory : List.of(folder, folder.resolve("gone"))) {
            List<RerunCommands> ways = ways(1L, "test", "-w", "echo", "--bin", "./run", "--cwd", directory.toString());
            assertEquals(Files.exists(directory), !harness(ways, "bench").isEmpty(), ways::toString);
        }
    }

    @Test
    void aSystemIsReplayedFromItsCellAndHasNoCommandsForMaelstrom() {
        for (String flag : List.of("--system", "--bin")) {
            List<RerunCommands> ways = ways(1L, "test", "-w", "echo", flag, "/home/me/shop.yaml", "--seed", "1");

            assertTrue(harness(ways, "bench").contains("glomers replay "), ways::toString);
            assertEquals(
                    List.of("bench"), ways.stream().map(RerunCommands::engine).toList());
        }
    }

    @Test
    void wordsAreQuotedForTheShell() {
        assertEquals(
                "'$(rm -rf ~)' 'it'\\''s' '' plain=1,2",
                ShellWords.join(List.of("$(rm -rf ~)", "it's", "", "plain=1,2")));
    }

    @Test
    void aCellWithoutArgumentsHasNoCommands() {
        assertEquals(List.of(), ways(null));
    }
}
