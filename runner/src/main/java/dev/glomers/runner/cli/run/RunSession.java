package dev.glomers.runner.cli.run;

import dev.glomers.checkers.Lazy;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.archive.RecordChanges;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.TestList;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.run.ExperimentRun;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.Provenance;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.run.RunLog;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.RunRecords;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The one operation on a list of tests: look each one up, and run those without an answer. An answer is a finished test of the run
 * that goes on, or a known result of another run. Both count only while their records are complete and unchanged.
 */
final class RunSession implements AutoCloseable {
    private final NewRun planned;
    private final RunOptions options;
    private final Archive archive;
    private final RunView view;
    private final RunManifest manifest;
    private final Supplier<TestList> list;
    private final NodeBuilds builds;

    /** Null unless the nodes were built for a comparison of records. The run then uses the same builds. */
    private @Nullable List<Cell> built;

    private ProgramFates fates = new ProgramFates(List.of());

    RunSession(NewRun planned, RunOptions options, Archive archive, RunView view) {
        this.planned = planned;
        this.options = planned.withRaceTests(options);
        this.archive = archive;
        this.view = view;
        this.manifest = planned.manifest(archive);
        this.list = new Lazy<>(planned::list);
        this.builds = new NodeBuilds(archive.folder().resolve(ArchiveCommand.TESTS), view::announceBuild);
    }

    RunManifest manifest() {
        return manifest;
    }

    /** What keeps an archived run from having these tests, as far as that shows without a build. */
    RecordChanges changesOfList(Path run, boolean mayGrow) {
        return list.get().changesSince(run, Archive.manifest(run), manifest, mayGrow);
    }

    /**
     * All that keeps an archived run from going on with these tests. This builds the nodes, unless another process is writing
     * the run, which cannot be opened then.
     */
    RecordChanges changesSince(Path run, boolean mayGrow) {
        RecordChanges changes = changesOfList(run, mayGrow);
        if (!changes.isEmpty()
                || Archive.isBeingWritten(run)
                || finishedIn(run, planned.cells()).isEmpty()) {
            return changes;
        }
        RunRecords records =
                new RunRecords(run, Archive.manifest(run), planned.chosen().engine(), options);
        return records.changes(finishedIn(run, builtCells()));
    }

    private static List<Cell> finishedIn(Path run, List<Cell> cells) {
        return cells.stream()
                .filter(cell -> RunWriter.completeCell(run, cell.id()).isPresent())
                .toList();
    }

    /** Builds the nodes of all cells together, as the first session did, so that they get the same directories. */
    private List<Cell> builtCells() {
        if (built == null) {
            try {
                builds.reuse(options.known());
                built = builds.readyFor(planned.chosen().engine(), planned.cellsToBuild(), found -> fates = found);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new UserError("The build was interrupted.");
            }
        }
        return built;
    }

    /** Opens an archived run without {@linkplain #changesSince changes}, or else starts a new one. */
    RunWriter open(Optional<Path> archived) {
        RunWriter writer =
                archived.map(this::resume).orElseGet(() -> planned.start(archive, manifest, options, view.outputs()));
        if (built != null) {
            // A node without a finished test may have changed.
            writer.addProvenance(Provenance.ofBuilds(planned.cellsToBuild(), built));
            fates.addTo(writer);
        }
        return writer;
    }

    private RunWriter resume(Path run) {
        RunWriter writer =
                RunWriter.extend(run, manifest.plan(), new RunManifest.Resumption(manifest.start(), manifest.argv()));
        ResolvedTests.of(planned, options, view.outputs()).writeIn(writer);
        long finished = manifest.plannedIds().stream().filter(writer::isWritten).count();
        view.terminal()
                .text("Resuming %s: %s of %s tests are finished"
                        .formatted(writer.directory(), finished, manifest.plan().size()));
        return writer;
    }

    /** Gives each test that the run lacks its known result, or else runs it. Then writes the reports, and closes the run. */
    ExitCode complete(RunWriter writer) {
        Set<String> own = manifest.plannedIds();
        List<Cell> open = Objects.requireNonNullElseGet(built, planned::cellsToBuild).stream()
                .filter(cell -> !own.contains(cell.id()) || !writer.isWritten(cell.id()))
                .toList();
        List<Cell> left = open.stream().filter(cell -> own.contains(cell.id())).toList();
        Engine engine = planned.chosen().engine();
        ProgressOption.Progress progress = view.progress(left, engine, options.jobs());
        Consumer<RunEvent> events = new RunLog(writer, Clock.systemUTC()).andThen(progress);
        ExperimentRun run = new ExperimentRun(engine, writer, planned.seed(), options, events, Clock.systemUTC());
        run.reportRunningCells();
        Runnable stop = () -> {
            view.stop();
            run.stop();
        };
        return ShutdownGuard.during(stop, () -> {
            try {
                events.accept(new RunEvent.RunBegan(writer.manifest(), writer.directory(), own.size() - left.size()));
                boolean isStopped;
                try (progress) {
                    isStopped = run.execute(open);
                }
                return report(Archive.read(writer.directory()), events, isStopped);
            } catch (RuntimeException e) {
                writer.log(Instant.now(), "run failed: " + e.getMessage());
                return view.showFailure(e, writer);
            } finally {
                writer.release();
            }
        });
    }

    private ExitCode report(Run run, Consumer<RunEvent> events, boolean isStopped) {
        Path report = Reports.write(run);
        view.writeForCi(run);
        Path index = ArchiveReport.update(archive);
        events.accept(new RunEvent.RunEnded(run, isStopped));
        view.showEnd(run, options, report, index);
        return ExitCode.of(run);
    }

    @Override
    public void close() {
        builds.close();
    }
}
