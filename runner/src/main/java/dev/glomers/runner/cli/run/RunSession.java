package dev.glomers.runner.cli.run;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.checkers.Lazy;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.archive.RecordChanges;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.TestList;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.Provenance;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.RunRecords;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The one operation on a list of tests: look each one up, and run those without an answer. An answer is a finished test of the run
 * that goes on, or a known result of another run. Both count only while their records are complete and unchanged.
 */
final class RunSession implements AutoCloseable {
    /** The tests that the command asks for. A run that has added seeds to them keeps these when it is resumed. */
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
        return list.get().changesSince(run, Archive.manifest(run), manifestFor(run), mayGrow);
    }

    private RunManifest manifestFor(Path run) {
        List<RunManifest.PlannedCell> plan =
                plannedFor(run).cells().stream().map(Cell::planned).toList();
        return copy(manifest, set(RunManifest::plan).to(plan));
    }

    private NewRun plannedFor(Path run) {
        return planned.withCells(withAddedSeeds(run, planned.cells()));
    }

    /** These cells, and the seeds that an archived run has added to them on its own. */
    private List<Cell> withAddedSeeds(Path run, List<Cell> cells) {
        if (!planned.addsSeeds()
                || !ResolvedTests.growingCasesOf(run).equals(planned.origin().growing())) {
            return cells;
        }
        List<Cell> all = cells;
        var configurations = CellGroup.by(
                Archive.manifest(run).plan(),
                test -> CellGroup.idWithoutRepetition(test.readableId(), test.parameters()));
        for (var alike : CellGroup.by(configurations.values(), List::size).entrySet()) {
            Set<String> ids =
                    alike.getValue().stream().map(tests -> tests.get(0).id()).collect(Collectors.toSet());
            all = planned.origin().withRepeats(all, cell -> ids.contains(cell.id()), alike.getKey());
        }
        return all;
    }

    /**
     * All that keeps an archived run from going on with these tests. This builds the nodes, unless another process is writing
     * the run, which cannot be opened then.
     */
    RecordChanges changesSince(Path run, boolean mayGrow) {
        RecordChanges changes = changesOfList(run, mayGrow);
        if (!changes.isEmpty()
                || Archive.isBeingWritten(run)
                || finishedIn(run, plannedFor(run).cells()).isEmpty()) {
            return changes;
        }
        RunRecords records =
                new RunRecords(run, Archive.manifest(run), planned.chosen().engine(), options);
        return records.changes(finishedIn(run, withAddedSeeds(run, builtCells())));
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
        NewRun whole = plannedFor(run);
        List<RunManifest.PlannedCell> plan = manifestFor(run).plan();
        RunWriter writer = RunWriter.extend(run, plan, new RunManifest.Resumption(manifest.start(), manifest.argv()));
        ResolvedTests.of(whole, options, view.outputs()).writeIn(writer);
        long finished = writer.manifest().plannedIds().stream()
                .filter(writer::isWritten)
                .count();
        view.terminal()
                .text("Resuming %s: %s of %s tests are finished".formatted(writer.directory(), finished, plan.size()));
        return writer;
    }

    /**
     * Gives each test that the run lacks its known result, or else runs it, and adds seeds until the answer is decided. Then writes
     * the reports, and closes the run.
     */
    ExitCode complete(RunWriter writer) {
        OpenRun run = new OpenRun(plannedFor(writer.directory()), options, writer, view);
        OpenQuestion question = new OpenQuestion(planned.origin().growing());
        return ShutdownGuard.during(run::stop, () -> {
            try (run) {
                run.begin(withAddedSeeds(
                        writer.directory(), Objects.requireNonNullElseGet(built, planned::cellsToBuild)));
                if (planned.addsSeeds()) {
                    UntilDecided.repeat(List.of(run), () -> question.undecidedIn(run.run()), ChangeRule.MOST_REPEATS);
                }
                OpenRun.Reported ended = run.finish(archive);
                view.showEnd(ended, options, question.outcomeOf(ended.run()));
                return ExitCode.of(ended.run());
            } catch (RuntimeException e) {
                writer.log(Instant.now(), "run failed: " + e.getMessage());
                return view.showFailure(e, writer);
            }
        });
    }

    @Override
    public void close() {
        builds.close();
    }
}
