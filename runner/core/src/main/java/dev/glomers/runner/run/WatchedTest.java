package dev.glomers.runner.run;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.StoredPlan;
import dev.glomers.bench.jepsen.NodeLogs;
import dev.glomers.bench.jepsen.StorePictures;
import dev.glomers.bench.jepsen.TestContext;
import dev.glomers.bench.jepsen.TracerReport;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.load.LoadMonitor;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.session.output.UnfinishedTest;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.archive.results.HarnessFailure;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.engine.store.StoreReader;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A test that has run, with what was measured beside it.
 *
 * @param conditions the load of the machine. Empty in virtual time, or if it is unknown
 * @param traced the tracer's report, if the whole harness ran in virtual time
 */
public record WatchedTest(HarnessOutcome outcome, Optional<MachineLoad> conditions, Optional<TracerReport> traced) {
    /** What {@link #keepFiles} writes into a cell's directory. */
    static final List<String> KEPT_FILES = List.of("store", "results.edn", "console.txt");

    private static final double CLOCK_LAG_QUANTILE = 0.99;

    static WatchedTest run(Engine engine, PreparedTest task, Attempt attempt) throws InterruptedException {
        WatchedTest test = watch(engine, task, attempt);
        if (!test.isDecidedByInputs(engine, task)) {
            attempt.used().ifPresent(UsedFiles::noteChance);
        }
        return test;
    }

    /** False if the test has not ended by itself, or has left virtual time for a moment. */
    private boolean isDecidedByInputs(Engine engine, PreparedTest task) {
        if (outcome instanceof HarnessOutcome.Completed completed) {
            return completed.result().isReplayable()
                    && completed.result().warnings().stream()
                            .noneMatch(warning -> warning.kind() == Warning.Kind.OUT_OF_MEMORY);
        }
        boolean hasStayedVirtual = engine.isTraced()
                ? traced.filter(report -> report.guesses(task.plan().timeLimitSeconds()) == 0)
                        .isPresent()
                : engine.isVirtual(task.plan().hasProcesses());
        return outcome instanceof HarnessOutcome.Ended && hasStayedVirtual;
    }

    private static WatchedTest watch(Engine engine, PreparedTest task, Attempt attempt) throws InterruptedException {
        if (engine.isVirtual(task.plan().hasProcesses()) || engine.isTraced() || !engine.runsHere()) {
            HarnessOutcome outcome = engine.run(task, attempt);
            return new WatchedTest(outcome, Optional.empty(), engine.traced(task, attempt.directory()));
        }
        try (LoadMonitor loadMonitor = LoadMonitor.watch(engine.helpers())) {
            HarnessOutcome outcome = engine.run(task, attempt);
            // Only now is it known whether the processes of containers are visible.
            Optional<MachineLoad> load = Optional.of(loadMonitor.conditions()).filter(seen -> engine.runsHere());
            return new WatchedTest(outcome, load, Optional.empty());
        }
    }

    public Optional<MachineLoad> disturbance() {
        return conditions.filter(MachineLoad::isDisturbed);
    }

    /** The result that the bench in this JVM has returned, or else what the store and the console show. */
    public CellResult result(Cell cell, Attempt attempt) {
        if (outcome instanceof HarnessOutcome.Completed completed) {
            return CellResult.of(completed.result(), new NodeLogs(outcome.store()));
        }
        if (outcome instanceof HarnessOutcome.Failed failed) {
            return CellResult.of(new HarnessFailure(CellStatus.CRASHED, "The engine failed: " + failed.reason()));
        }
        if (outcome instanceof HarnessOutcome.Aborted aborted) {
            boolean hasHistory = aborted.test().flatMap(UnfinishedTest::history).isPresent();
            return unfinished(aborted.test(), HarnessFailure.of(aborted.cause(), hasHistory));
        }
        if (outcome instanceof HarnessOutcome.TimedOut timedOut) {
            String why = explain(timedOut, attempt);
            return timedOut.test().isPresent()
                    ? unfinished(timedOut.test(), new HarnessFailure(CellStatus.TIMED_OUT, why))
                    : reader(cell, attempt).timedOut(why);
        }
        StoreReader reader = reader(cell, attempt);
        if (outcome instanceof HarnessOutcome.OutOfMemory killed) {
            return reader.outOfMemory(killed.what());
        }
        CellResult result = reader.read(outcome.harnessExitCode().orElseThrow());
        // The result does not keep the messages, which take much memory.
        reader.drawMessages();
        return result;
    }

    /** @param test empty if the test had not begun */
    private CellResult unfinished(Optional<UnfinishedTest> test, HarnessFailure failure) {
        if (test.isEmpty()) {
            return CellResult.of(failure);
        }
        return CellResult.of(test.get().result(), new NodeLogs(outcome.store())).with(failure);
    }

    private StoreReader reader(Cell cell, Attempt attempt) {
        boolean isStrict = Boolean.parseBoolean(
                cell.options().getOrDefault(TestOption.STRICT.label(), TestOption.STRICT.defaultValue()));
        TestContext context = new TestContext(
                cell.node() instanceof NodeSpec.Command command ? command.file() : Optional.empty(),
                cell.node() instanceof NodeSpec.Program,
                conditions,
                effects -> CellTask.missedFaults(cell, effects),
                cell.expectations().stream().anyMatch(Expectation.Figure.class::isInstance),
                isStrict ? TestContext.Rigor.STRICT : TestContext.Rigor.MAELSTROM);
        return new StoreReader(outcome.store(), attempt.console(), context);
    }

    private static String explain(HarnessOutcome.TimedOut timedOut, Attempt attempt) {
        return "Killed at its hard limit of " + Timing.show(attempt.limit()) + " of wall time"
                + timedOut.lastSeen().map(what -> ", when " + what).orElse("")
                + "; write timeout: beside options to allow more.";
    }

    /** Moves the store and the console into a cell's directory, and adds the pictures that the harness did not draw. */
    public void keepFiles(Path console, Path directory) throws IOException {
        if (outcome.store().isPresent()) {
            Path kept = directory.resolve("store");
            CellDirectory.move(outcome.store().get(), kept);
            StoredPlan.moved(kept);
            Path results = kept.resolve("results.edn");
            if (Files.isRegularFile(results)) {
                Files.copy(results, directory.resolve("results.edn"), StandardCopyOption.REPLACE_EXISTING);
            }
            if (!(outcome instanceof HarnessOutcome.Completed)) {
                StorePictures.add(kept, Optional.empty());
            }
        }
        if (Files.isRegularFile(console)) {
            Files.move(console, directory.resolve("console.txt"), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Adds the metrics and warnings that come from watching the machine and the tracer. */
    CellResult addTo(CellResult result, Cell cell) {
        CellResult all = conditions.map(load -> add(result, load, cell)).orElse(result);
        return traced.map(test -> add(all, test, cell)).orElse(all);
    }

    private static CellResult add(CellResult result, MachineLoad load, Cell cell) {
        Map<Metric, Double> measurements = new EnumMap<>(Metric.class);
        Double ops = result.metrics().get(Metric.OPS.label());
        double asked = cell.number(TestOption.TIME_LIMIT) * cell.number(TestOption.RATE);
        if (ops != null && asked > 0) {
            measurements.put(Metric.OPS_MADE, ops / asked);
        }
        Double lag = load.clockLagMillis().get(CLOCK_LAG_QUANTILE);
        // The bench measures its own event loop, which is more accurate than our thread.
        if (lag != null && !result.metrics().containsKey(Metric.CLOCK_LAG_P99.label())) {
            measurements.put(Metric.CLOCK_LAG_P99, lag);
        }
        if (load.seconds() > 0) {
            measurements.put(Metric.BUSY_ELSEWHERE, load.busyElsewhere());
            measurements.put(Metric.DISTURBED, load.disturbedShare());
        }
        boolean hasWarning =
                result.warnings().stream().anyMatch(warning -> warning.kind() == Warning.Kind.BUSY_MACHINE);
        List<Warning> warnings = load.isDisturbed() && !hasWarning
                ? List.of(new Warning(Warning.Kind.BUSY_MACHINE, load.describe()))
                : List.of();
        return result.with(measurements, warnings);
    }

    /** Computing takes no virtual time, so this says how much of it there was. */
    private static CellResult add(CellResult result, TracerReport test, Cell cell) {
        Map<Metric, Double> measurements = new EnumMap<>(Metric.class);
        Double ops = result.metrics().get(Metric.OPS.label());
        if (ops != null && ops > 0 && test.nodeSeconds() > 0) {
            measurements.put(Metric.CPU_PER_OP, test.nodeSeconds() * 1000 / ops);
        }
        return result.with(measurements, test.warnings(cell.number(TestOption.TIME_LIMIT)));
    }
}
