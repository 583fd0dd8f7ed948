package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.run.ExperimentRun;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.run.RunLog;
import dev.glomers.runner.run.RunOptions;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A run while this process writes it. Its nodes are built once, however many rounds of tests it takes. */
final class OpenRun implements UntilDecided.Growing, AutoCloseable {
    private final RunWriter writer;
    private final RunOptions options;
    private final RunView view;
    private final ExperimentRun tests;
    private final Consumer<RunEvent> events;

    private NewRun planned;

    /** The planned cells with their built nodes. */
    private List<Cell> built = List.of();

    /** That of the current round. */
    private volatile Consumer<RunEvent> progress = event -> {};

    private boolean hasEnded;

    OpenRun(NewRun planned, RunOptions options, RunWriter writer, RunView view) {
        this.planned = planned;
        this.options = options;
        this.writer = writer;
        this.view = view;
        this.events = new RunLog(writer, Clock.systemUTC()).andThen(event -> progress.accept(event));
        this.tests = new ExperimentRun(
                planned.chosen().engine(), writer, planned.seed(), options, events, Clock.systemUTC());
        tests.reportRunningCells();
    }

    /**
     * Builds the nodes, and gives each test that the run lacks its known result, or else runs it.
     *
     * @param cells the planned ones, whose nodes may be built already
     */
    void begin(List<Cell> cells) {
        int finished = planned.cells().size() - missing(planned.cells()).size();
        ProgressOption.Progress round = startRound();
        try (round) {
            events.accept(new RunEvent.RunBegan(writer.manifest(), writer.directory(), finished));
            built = tests.build(cells);
            tests.test(missing(built));
        }
    }

    @Override
    public boolean extend(List<CellGroup> groups, int repeats) {
        if (!canGoOn()) {
            return false;
        }
        planned = planned.withRepeats(groups, repeats);
        built = planned.origin().withRepeats(built, groups, repeats);
        ResolvedTests.of(planned, options, view.outputs()).writeIn(writer);
        writer.plan(planned.cells().stream().map(Cell::planned).toList());
        ProgressOption.Progress round = startRound();
        try (round) {
            events.accept(new RunEvent.RepeatsAdded(groups.size(), repeats, built.size()));
            tests.test(missing(built));
        }
        return canGoOn();
    }

    /** False after Ctrl-C, or after a failure of the engine. */
    boolean canGoOn() {
        return !tests.isStopped() && ExitCode.of(run()) != ExitCode.ENGINE_FAILED;
    }

    private ProgressOption.Progress startRound() {
        ProgressOption.Progress shown =
                view.progress(missing(planned.cells()), planned.chosen().engine(), options.jobs());
        progress = shown;
        return shown;
    }

    /** The cells without a result. Those of other shards never get one. */
    private List<Cell> missing(List<Cell> cells) {
        Set<String> own = writer.manifest().plannedIds();
        return cells.stream()
                .filter(cell -> !own.contains(cell.id()) || !writer.isWritten(cell.id()))
                .toList();
    }

    @Override
    public Run run() {
        return Archive.read(writer.directory());
    }

    /** The files that the nodes have used, apart from those in the checkouts of revisions. */
    List<Path> filesOutsideCheckouts() {
        List<Path> checkouts = built.stream()
                .flatMap(cell -> cell.setup().flatMap(NodeSetup::built).flatMap(NodeSetup.Built::checkout).stream())
                .distinct()
                .toList();
        return tests.usedFiles().stream()
                .filter(file -> checkouts.stream().noneMatch(file::startsWith))
                .sorted()
                .toList();
    }

    /** Kills the running tests, and starts no others. Returns at once. */
    void stop() {
        view.stop();
        tests.stop();
    }

    /** A run that has ended, with the paths of its report and of the archive's first page. */
    record Reported(Run run, Path report, Path index) {}

    /** Archives the end, and writes the reports. */
    Reported finish(Archive archive) {
        end();
        Run run = run();
        Path report = Reports.write(run);
        view.writeForCi(run);
        Path index = ArchiveReport.update(archive);
        events.accept(new RunEvent.RunEnded(run, tests.isStopped()));
        return new Reported(run, report, index);
    }

    private void end() {
        if (!hasEnded) {
            hasEnded = true;
            tests.end();
        }
    }

    @Override
    public void close() {
        try {
            end();
        } finally {
            writer.release();
        }
    }
}
