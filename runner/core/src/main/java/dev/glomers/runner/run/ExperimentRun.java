package dev.glomers.runner.run;

import dev.glomers.bench.process.os.ProcessCpu;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.TestList;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs the cells of an experiment and archives them. Cells in virtual time run first, on all cores. Cells on the real
 * clock run at the same time only if their {@link CpuShare} or the user allows it.
 */
public final class ExperimentRun {
    private final Engine engine;
    private final RunWriter writer;
    private final RunRecords records;
    private final Consumer<RunEvent> events;
    private final CellRun cellRun;
    private final Clock clock;
    private final NodeBuilds builds;
    private final StopSwitch stopSwitch = new StopSwitch();
    private volatile boolean reportsRunningCells;

    /** @param listener gets one event at a time, from several threads */
    public ExperimentRun(
            Engine engine, RunWriter writer, long seed, RunOptions options, Consumer<RunEvent> listener, Clock clock) {
        this.engine = engine;
        this.writer = writer;
        this.events = event -> {
            synchronized (listener) {
                listener.accept(event);
            }
            if (options.isFailFast()
                    && event instanceof RunEvent.CellEnded ended
                    && ended.retryReason().isEmpty()
                    && ended.grade() == Grade.MISSED
                    && ended.outcome() == Outcome.FAILED) {
                stop();
            }
        };
        this.clock = clock;
        this.records = new RunRecords(writer.directory(), writer.manifest(), engine, options);
        EarlierTests earlier = new EarlierTests(
                Archive.around(writer.directory()), writer.manifest().experiment());
        Consumer<RunEvent.CellRunning> statusEvents = running -> {
            if (reportsRunningCells) {
                events.accept(running);
            }
        };
        RunContext context = new RunContext(
                engine,
                writer,
                options,
                records,
                new ConcurrentHashMap<>(),
                earlier,
                clock,
                stopSwitch,
                events,
                statusEvents);
        // Only a search for races needs the CPU time, whose readings would slow down a run of many short tests.
        CpuAccounts cpu = new CpuAccounts(options.raceTested().isEmpty() ? () -> Duration.ZERO : ProcessCpu::total);
        this.cellRun = new CellRun(context, seed, cpu);
        this.builds = new NodeBuilds(writer.directory(), writer::addProvenance, stopSwitch, events);
        builds.reuse(options.known());
    }

    /** Also sends the listener {@link RunEvent.CellRunning} events, whose number depends on real time. */
    public void reportRunningCells() {
        reportsRunningCells = true;
    }

    /** The end of a run, which is archived even if a cell could not be. */
    private interface End extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Builds the nodes, runs the cells, and archives the end. Returns whether it was stopped; then everything is
     * cleaned up.
     *
     * @param cells those that the run does not plan belong to other shards, and are only built
     */
    public boolean execute(List<Cell> cells) {
        End end = this::end;
        try (end) {
            test(build(cells));
        }
        return isStopped();
    }

    /** Returns the cells with their built nodes, which exist until the {@link #end}. None if the run was stopped. */
    public List<Cell> build(List<Cell> cells) {
        try {
            List<Cell> built = builds.readyFor(engine, cells, fates -> fates.addTo(writer));
            // Ctrl-C also kills a build, whose failure then says nothing about the node.
            return isStopped() ? List.of() : built;
        } catch (InterruptedException e) {
            stopAfterInterrupt();
            return List.of();
        }
    }

    /** Runs and archives cells whose nodes are built. */
    public void test(List<Cell> built) {
        List<Cell> virtual = new ArrayList<>();
        List<Cell> real = new ArrayList<>();
        Set<String> planned = writer.manifest().plannedIds();
        for (Cell cell : built) {
            if (!planned.contains(cell.id())) {
                records.withoutTest(cell)
                        .writeIn(TestList.buildFolder(writer.directory(), cell.id()), writer.manifest());
            } else if (cell.node() instanceof NodeSpec.Missing missing) {
                skip(cell, missing);
            } else {
                (CellTask.isVirtual(cell, engine) ? virtual : real).add(cell);
            }
        }
        try {
            for (List<Cell> batch : inBatches(virtual)) {
                new CellBatch(cellRun).run(batch);
            }
            new CellBatch(cellRun).run(real);
        } catch (InterruptedException e) {
            stopAfterInterrupt();
        }
    }

    private void stopAfterInterrupt() {
        if (!isStopped()) {
            stop();
            Thread.currentThread().interrupt();
        }
    }

    /** Removes the checkouts of revisions, and archives the end. */
    public void end() {
        try {
            builds.close();
        } finally {
            writer.writeEnd(clock.instant());
        }
    }

    public boolean isStopped() {
        return stopSwitch.isStopped();
    }

    private RunOptions options() {
        return cellRun.context().options();
    }

    /** A cell whose test is that of an earlier one waits for a second batch, in which it usually finds the result. */
    private List<List<Cell>> inBatches(List<Cell> cells) {
        if (!options().known().givesAnswers() || options().runsTwice()) {
            return List.of(cells);
        }
        Set<List<Object>> tests = new HashSet<>();
        Map<Boolean, List<Cell>> byNews =
                cells.stream().collect(Collectors.partitioningBy(cell -> tests.add(CellTask.sameness(cell))));
        return List.of(byNews.getOrDefault(true, List.of()), byNews.getOrDefault(false, List.of()));
    }

    /** The paths on which the tests that have ended depend. */
    public Set<Path> usedFiles() {
        return records.paths();
    }

    /** Kills the running cells, and starts no others. Returns at once. */
    public void stop() {
        stopSwitch.stop();
    }

    /**
     * Records a cell that has no node: it missed its expectations if the build failed, but not if nothing was
     * submitted.
     */
    private void skip(Cell cell, NodeSpec.Missing node) {
        boolean isMissed = node.status() == CellStatus.NOT_BUILT;
        List<Expectation> missed = isMissed ? cell.expectations() : List.of();
        List<CellRecord.ExpectationResult> results = missed.stream()
                .map(expectation -> expectation.check(node.status(), Collections.emptySortedMap()))
                .toList();
        Grade grade = isMissed ? Grade.MISSED : Grade.NONE;
        CellRecord record =
                CellRecord.withoutResults(cell.planned(), writer.manifest(), node.status(), grade, results, node.why());
        Optional<CellWarning> unused = records.write(cell, records.withoutTest(cell));
        writer.writeDetail(cell.id(), CellDetail.NONE);
        writer.writeCell(record);
        events.accept(new RunEvent.CellEnded(record, Archive.cellFolder(writer.directory(), cell.id()), ""));
    }
}
