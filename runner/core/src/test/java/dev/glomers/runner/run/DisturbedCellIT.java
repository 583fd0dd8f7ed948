package dev.glomers.runner.run;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.result.TestResult;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.archive.Schemas;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.Limit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cells on the real clock beside which the machine is busy with other things. */
final class DisturbedCellIT {
    private static final long DISTURBED_MILLIS = 4300;

    private static final Cell CELL = Cells.of(
            "a",
            "broadcast",
            Map.of("rate", "100", "time-limit", "20"),
            new Expectation.Verdict(CellStatus.VALID),
            new Expectation.Figure(
                    Metric.OPS, Limit.parse(">= 1900", Metric.OPS).orElseThrow()));

    @TempDir
    private Path results = Path.of("");

    private Path run = Path.of("");

    private final AtomicBoolean busy = new AtomicBoolean();
    private final AtomicInteger tries = new AtomicInteger();

    /** Makes so many ops in its first try, while the machine is busy, and 2,000 afterwards. */
    private Engine engine(int disturbedOps, String verdict) {
        long start = System.nanoTime();
        return new FakeEngine(false, (task, attempt, store) -> {
                    Files.writeString(attempt.console(), "");
                    busy.set(tries.incrementAndGet() == 1);
                    if (busy.get()) {
                        Thread.sleep(DISTURBED_MILLIS);
                    }
                    int ops = busy.get() ? disturbedOps : 2000;
                    return FakeEngine.ended(
                            store,
                            verdict.equals("true") ? 0 : 1,
                            "{:valid? " + verdict + ", :stats {:count " + ops + "}}");
                })
                // All that the machine does, and more, is made to look as if others did it.
                .using(() -> busy.get() ? (start - System.nanoTime()) * 1000 : Long.MAX_VALUE / 4);
    }

    private CellRecord run(Engine engine, RunOptions options) throws IOException {
        needs(Need.LINUX);
        RunWriter writer = Archive.open(results).startRun(SampleRuns.manifest("x", "q", List.of(CELL.planned())));
        run = writer.directory();
        new ExperimentRun(engine, writer, 0, options, new RunLog(writer, Clock.systemUTC()), Clock.systemUTC())
                .execute(List.of(CELL));
        writer.finish(writer.manifest().start());
        assertEquals(List.of(), Schemas.complaints(run));
        return Archive.read(run).cells().get(0);
    }

    private static double figure(CellRecord cell, Metric metric) {
        return Objects.requireNonNull(cell.metric(metric), metric::label);
    }

    @Test
    void aLimitIsNotJudgedAndTheReasonIsTold() throws IOException {
        CellRecord cell = run(engine(1207, "true"), new RunOptions());

        assertEquals(Grade.DISTURBED, cell.grade());
        assertEquals(CellStatus.VALID, cell.status());
        assertEquals("ops is 1207, expected >= 1900.", cell.explanation());
        assertTrue(
                cell.warnings().get(0).text().startsWith("the machine was busy with other things for "),
                cell::toString);
        assertEquals(0.6035, figure(cell, Metric.OPS_MADE));
        assertEquals(1.0, figure(cell, Metric.DISTURBED));
        assertEquals(1.0, figure(cell, Metric.BUSY_ELSEWHERE));
        assertTrue(figure(cell, Metric.CLOCK_LAG_P99) > 0);
    }

    @Test
    void itIsMissedIfTheUserWantsItJudged() throws IOException {
        CellRecord cell = run(engine(1207, "true"), new RunOptions().withFailsDisturbed(true));

        assertEquals(Grade.MISSED, cell.grade());
        assertEquals(1, cell.warnings().size());
    }

    @Test
    void aWrongVerdictIsMissedHoweverBusyTheMachineWas() throws IOException {
        CellRecord cell = run(engine(1207, "false"), new RunOptions());

        assertEquals(Grade.MISSED, cell.grade());
        assertEquals(CellStatus.INVALID, cell.status());
    }

    @Test
    void aNodeThatWasLateToBeginIsNotJudgedAndOneThatSaidSomethingElseIs() {
        Function<Boolean, CellResult> crash = isLateStart -> {
            Explanation why = new Explanation(isLateStart ? Explanation.Kind.LATE_START : Explanation.Kind.CRASH, "?");
            return CellResult.of(
                    TestResult.unchecked(Optional.empty(), List.of()).with(List.of(why), List.of()));
        };

        Optional<MachineLoad> busy =
                Optional.of(new MachineLoad(9, 9, 0.9, 2, new TreeMap<>(), new MachineLoad.Starvation(0, 0)));
        assertEquals(Grade.DISTURBED, Grading.of(CELL, crash.apply(true), busy).grade());
        assertEquals(
                Grade.MISSED,
                Grading.of(CELL, crash.apply(true), Optional.empty()).grade());
        assertEquals(Grade.MISSED, Grading.of(CELL, crash.apply(false), busy).grade());
    }

    @Test
    void aMissedLimitIsNotReplacedByALuckierTry() throws IOException {
        CellRecord cell = run(engine(1207, "true"), new RunOptions().withRetries(2, Duration.ZERO));

        assertEquals(Grade.DISTURBED, cell.grade());
        assertEquals(1, tries.get());
    }

    @Test
    void whatIsMetAlthoughTheMachineWasBusyIsMet() throws IOException {
        CellRecord cell = run(engine(2000, "true"), new RunOptions());

        assertEquals(Grade.MET, cell.grade());
        assertEquals(1, cell.warnings().size(), cell::toString);
    }
}
