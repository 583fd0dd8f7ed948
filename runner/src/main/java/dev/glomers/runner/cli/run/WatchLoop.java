package dev.glomers.runner.cli.run;

import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.tracer.Handover;
import dev.glomers.bench.support.RunScope;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.run.EarlierTests;
import dev.glomers.runner.run.ExperimentRun;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.run.RunEvent.CellEnded;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.ScratchDirectory;
import dev.glomers.runner.run.SourceFiles;
import dev.glomers.runner.run.identity.KnownResults;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tests the node each time a file changes, even during a round. Each round is a run that replaces the one before. */
final class WatchLoop {
    private static final long PAUSE_MILLIS = 100;
    /** Looking at the files takes at most this part of a core. */
    private static final int REST = 10;

    private final Function<NodeBuilds, NewRun> plan;
    private final SourceFiles files;
    private final Archive archive;
    private final WatchScreen screen;
    private final KnownResults known;
    /** The cells that failed last, which the next round tests first. */
    private final Set<String> failed = new TreeSet<>();
    /** The newest complete round. */
    private @Nullable Path newest;
    /** A round that was stopped after a failure. The screen names its files until the next round begins. */
    private @Nullable Path unfinished;

    private volatile boolean isStopped;
    /** Set by a round in which the whole command has run in a container. */
    private volatile Handover.@Nullable Finished handedOver;

    private boolean isRoundOver;
    private Runnable stopRound = () -> {};

    /** @param plan builds and reads the nodes, and may throw a {@link UserError} */
    WatchLoop(
            Function<NodeBuilds, NewRun> plan,
            SourceFiles files,
            Archive archive,
            WatchScreen screen,
            KnownResults known) {
        this.plan = plan;
        this.files = files;
        this.archive = archive;
        this.screen = screen;
        this.known = known;
    }

    /** Returns after {@link #stop}. */
    void run() throws InterruptedException {
        List<Path> changed = List.of();
        while (!isStopped) {
            screen.begin(changed, files);
            if (unfinished != null) {
                archive.remove(unfinished);
                unfinished = null;
            }
            // A build may write the files that the tests use.
            files.watchUsed(Set.of());
            beginRound();
            Thread round = new Thread(() -> RunScope.run(this::round), "watch");
            round.start();
            changed = awaitChange();
            stopRound();
            round.join();
        }
        if (handedOver != null) {
            throw handedOver;
        }
        if (unfinished != null) {
            Reports.write(Archive.read(unfinished));
            ArchiveReport.update(archive);
        }
    }

    void stop() {
        isStopped = true;
        stopRound();
    }

    private List<Path> awaitChange() throws InterruptedException {
        List<Path> changed = List.of();
        while (!isStopped && changed.isEmpty()) {
            long start = System.nanoTime();
            changed = files.changes();
            Thread.sleep(Math.max(PAUSE_MILLIS, REST * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)));
        }
        return changed;
    }

    private synchronized void beginRound() {
        isRoundOver = false;
        stopRound = () -> {};
    }

    private synchronized void stopRound() {
        isRoundOver = true;
        stopRound.run();
    }

    /** Returns whether the round may go on: a file may have changed between two of its steps. */
    private synchronized boolean stopWith(Runnable stop) {
        stopRound = stop;
        return !isRoundOver;
    }

    private synchronized boolean isRoundOver() {
        return isRoundOver;
    }

    private void round() {
        Path logs = ScratchDirectory.create();
        try (NodeBuilds builds = new NodeBuilds(logs, this::showBuild)) {
            builds.reuse(known);
            if (stopWith(builds::stop)) {
                test(plan.apply(builds));
            }
        } catch (Handover.Finished e) {
            handedOver = e;
            isStopped = true;
        } catch (RuntimeException e) {
            // A build that failed or was stopped has already ended the round.
            if (!isRoundOver()) {
                screen.problem(String.valueOf(e.getMessage()));
            }
        } finally {
            TemporaryDirectory.delete(logs);
        }
    }

    private void showBuild(RunEvent event) {
        if (event instanceof RunEvent.BuildBegan began) {
            screen.building(began.build());
        } else if (event instanceof RunEvent.BuildEnded ended && !ended.built()) {
            screen.notBuilt(ended);
            stopRound();
            throw new UserError(ended.explanation());
        }
    }

    private void test(NewRun planned) {
        RunManifest manifest = planned.manifest(archive);
        if (newest == null) {
            EarlierTests earlier = new EarlierTests(archive, manifest.experiment());
            planned.cells().stream().filter(earlier::hasFailed).forEach(cell -> failed.add(cell.id()));
        }
        List<Cell> cells = planned.cells().stream()
                .sorted(Comparator.comparing(cell -> !failed.contains(cell.id())))
                .toList();
        RunWriter writer = planned.start(archive, manifest, new RunOptions(), RunOutputs.DEFAULT);
        try {
            screen.testing(planned, writer.directory());
            ExperimentRun run = new ExperimentRun(
                    planned.chosen().engine(),
                    writer,
                    planned.seed(),
                    new RunOptions().withPacking(false).reusing(known),
                    event -> {
                        if (event instanceof CellEnded ended && ended.outcome() == Outcome.PASSED) {
                            failed.remove(ended.cell());
                        } else if (event instanceof CellEnded ended) {
                            failed.add(ended.cell());
                            Reports.writePage(Archive.read(writer.directory()), ended.cell());
                        }
                        screen.accept(event);
                    },
                    Clock.systemUTC());
            boolean isComplete = stopWith(run::stop) && !run.execute(cells);
            files.watchUsed(run.usedFiles());
            Run archived = Archive.read(writer.directory());
            if (isComplete) {
                Reports.write(archived);
            }
            writer.release();
            if (isComplete) {
                if (newest != null) {
                    archive.remove(newest);
                }
                newest = archived.directory();
                screen.end(archived, ArchiveReport.update(archive));
            } else if (screen.hasFailures()) {
                unfinished = archived.directory();
            } else {
                archive.remove(archived.directory());
            }
        } finally {
            writer.release();
        }
    }
}
