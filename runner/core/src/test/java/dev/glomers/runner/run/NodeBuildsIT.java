package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.Launch;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSetup.NodeBuild;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.build.BuildLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds before a run's cells. */
final class NodeBuildsIT {
    private static final Duration LONG = Duration.ofMinutes(10);

    @TempDir
    private Path folder = Path.of("");

    /** What the engine was asked to run. */
    private final List<Launch> nodes = Collections.synchronizedList(new ArrayList<>());

    private Cell cell(String node, NodeBuild nodeBuild) {
        NodeSetup setup = new NodeSetup(node, folder, new TreeMap<>(Map.of("WHO", node)), Optional.of(nodeBuild));
        NodeSpec command = new NodeSpec.Command(Path.of("./out"), List.of(), Optional.of(setup));
        return Cells.of(
                        Cell.idOf(node, new TreeMap<>(), "x"),
                        "echo",
                        Map.of(),
                        new Expectation.Verdict(CellStatus.VALID))
                .with(command);
    }

    private Cell cell(String node, String script, Duration limit) {
        return cell(node, new NodeBuild(Optional.empty(), script, limit));
    }

    private RunWriter writer(List<Cell> cells) {
        return Archive.open(folder.resolve("results"))
                .startRun(new RunManifest(
                        "x",
                        "run",
                        "q",
                        "",
                        "fake",
                        "r",
                        "fake 1",
                        new TreeMap<>(),
                        0,
                        List.of(),
                        cells.stream().map(Cell::planned).toList(),
                        null,
                        Instant.parse("2026-01-01T00:00:00Z"),
                        null,
                        List.of(),
                        null,
                        List.of()));
    }

    private FakeEngine engine() {
        return new FakeEngine(true, (task, attempt, store) -> {
            nodes.add(task.plan().nodeRoles().get(0).launch());
            return FakeEngine.ended(store, 0, "{:valid? true}");
        });
    }

    private Run run(Cell... cells) {
        RunWriter writer = writer(List.of(cells));
        new ExperimentRun(engine(), writer, 0, new RunOptions(), event -> {}, Clock.systemUTC())
                .execute(List.of(cells));
        writer.finish(Instant.parse("2026-01-01T00:01:00Z"));
        return Archive.read(writer.directory());
    }

    private static String out() {
        return "echo '#!/bin/sh' > out && chmod +x out";
    }

    @Test
    void aNodeIsBuiltOnceInItsFolderWithItsEnvironmentAndItsHashIsKept() throws IOException {
        Cell first = cell("a", "echo $WHO >> built; " + out(), LONG);
        Cell second = Cells.of("b", "echo", Map.of()).with(first.node());
        Run run = run(first, second);

        assertEquals("a\n", Files.readString(folder.resolve("built")));
        assertEquals(
                List.of(CellStatus.VALID, CellStatus.VALID),
                run.cells().stream().map(CellRecord::status).toList());
        assertEquals(
                new Launch.AsProcess(
                        Path.of("./out"),
                        List.of(),
                        Optional.of(folder),
                        new TreeMap<>(Map.of("WHO", "a")),
                        Path.of("").toAbsolutePath()),
                nodes.get(0));
        assertTrue(
                run.manifest().provenance().containsKey("node out-sha256-as-built"),
                () -> run.manifest().provenance().toString());
    }

    @Test
    void aBuildThatFailsIsToldWithItsLastWordsAndIsNoCrash() throws IOException {
        Run run = run(
                cell("../x", "echo one; echo two; echo three >&2; echo four; exit 3", LONG), cell("ok", out(), LONG));

        CellRecord failed = run.cells().get(0);
        assertEquals(CellStatus.NOT_BUILT, failed.status());
        assertEquals(Grade.MISSED, failed.grade());
        assertTrue(failed.explanation().startsWith("../x was not built: "), failed.explanation());
        assertTrue(
                failed.explanation().contains(" ended with exit code 3, with the output: two / three / four. "),
                failed.explanation());
        String log = failed.explanation().replaceFirst(".* is in (builds/\\S+\\.log) in .*", "$1");
        assertEquals("one\ntwo\nthree\nfour\n", Files.readString(run.directory().resolve(log)));
        assertEquals(CellStatus.VALID, run.cells().get(1).status());
    }

    @Test
    void aBuildThatMakesNoProgramIsNoBuild() {
        CellRecord cell = run(cell("a", "true", LONG)).cells().get(0);
        assertEquals(CellStatus.NOT_BUILT, cell.status());
        assertTrue(
                cell.explanation().startsWith("a was built, but not ./out: there is no such file"), cell.explanation());
    }

    @Test
    void aBuildThatHangsIsEndedWithAllThatItStarted() throws IOException {
        Run run = run(cell("a", "(sleep 100; touch late) & echo $! > pid; sleep 100", Duration.ofSeconds(1)));

        assertTrue(
                run.cells().get(0).explanation().contains(" was killed after 1.0 s (build-timeout: sets the limit)"),
                run.cells().get(0).explanation());
        long pid = Long.parseLong(Files.readString(folder.resolve("pid")).strip());
        // In a container without an init process nobody buries it.
        Path state = Path.of("/proc/" + pid + "/stat");
        boolean isDead = ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty()
                || Files.readString(state).contains(") Z ");
        assertTrue(isDead, "process " + pid + " is alive");
    }

    @Test
    void aBuildThatFloodsFillsNoDisk() throws IOException {
        Run run = run(cell("a", "echo first; head -c 9000000 /dev/zero | tr '\\0' x; echo; echo last; exit 1", LONG));

        String log = Files.readString(run.directory().resolve("builds/a.log"));
        assertTrue(log.length() < 2 * BuildLog.PART_BYTES + 100, "a log of " + log.length());
        assertTrue(log.startsWith("first\nxxx") && log.endsWith("xxx\nlast\n"));
        assertTrue(log.contains(" bytes skipped]"));
    }

    @Test
    void aRunThatIsStoppedDuringABuildEndsItAndRunsNothing() {
        List<Cell> cells = List.of(cell("a", "sleep 100", LONG), cell("b", out(), LONG));
        RunWriter writer = writer(cells);
        List<ExperimentRun> runs = new ArrayList<>();
        Consumer<RunEvent> stopping = event -> {
            if (event instanceof RunEvent.BuildBegan) {
                runs.get(0).stop();
            }
        };
        runs.add(new ExperimentRun(engine(), writer, 0, new RunOptions(), stopping, Clock.systemUTC()));
        boolean isStopped = runs.get(0).execute(cells);
        writer.finish(Instant.parse("2026-01-01T00:01:00Z"));

        assertTrue(isStopped);
        assertEquals(List.of(), nodes);
        assertEquals(
                CellStatus.NOT_RUN,
                Archive.read(writer.directory()).cells().get(0).status());
    }
}
