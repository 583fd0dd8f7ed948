package dev.glomers.runner.run;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.programs.project.Projects;
import dev.glomers.runner.run.identity.KnownResults;
import dev.glomers.runner.run.identity.PlannedRecords;
import dev.glomers.runner.run.identity.Recorder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The archived runs of some configurations at a commit. A commit stands for its sources, so these runs count without a checkout or
 * a build, as long as the compilers and the files that the nodes have used outside the checkout are unchanged. Nobody knows which
 * tools the user's own script starts, so such a node is always built.
 */
public final class KnownRuns {
    /** @param directory relative to the archive */
    public record Place(String directory) {}

    private final Archive archive;
    private final KnownResults known;
    private final Recorder key;

    /**
     * @param cells their nodes are all those of revisions
     * @param manifest that of a new run with these cells
     */
    public KnownRuns(Archive archive, List<Cell> cells, RunManifest manifest, Engine engine, RunOptions options) {
        this.archive = archive;
        boolean isReusable = !options.runsTwice()
                && options.races()
                        .budget()
                        .filter(budget -> !budget.time().isZero())
                        .isEmpty()
                && cells.stream().allMatch(cell -> CellTask.isRepeatable(cell, engine) && !hasOwnScript(cell));
        this.known = isReusable ? options.known() : KnownResults.NONE;

        RunRecords records = new RunRecords(archive.folder(), manifest, engine, options);
        List<String> facts = new ArrayList<>(
                List.of(PlannedRecords.listOf(manifest.source(), cells).toString()));
        for (Cell cell : cells) {
            facts.add(records.recorderOf(cell.withAnyProgram()).planned().key());
            facts.add(RunOptions.digestOf(cell.expectations()));
        }
        facts.addAll(compilersOf(cells));
        this.key = records.recorderOf(cells.get(0).withAnyProgram())
                .with(TestRecord.Checks.expecting(DigestUtils.sha256Hex(String.join("\0", facts))));
    }

    private static boolean hasOwnScript(Cell cell) {
        return cell.setup().flatMap(NodeSetup::build).stream().anyMatch(NodeSetup.NodeBuild::hasOwnScript);
    }

    private static List<String> compilersOf(List<Cell> cells) {
        return cells.stream()
                .flatMap(cell ->
                        cell.node() instanceof NodeSpec.Command command ? Stream.of(command.program()) : Stream.empty())
                .filter(Path::isAbsolute)
                .distinct()
                .flatMap(program -> Projects.at(program).stream())
                .map(Project::compiler)
                .toList();
    }

    /** A run that has all these repeats of the configurations, without its other ones. */
    public Optional<Run> find(List<Cell> wanted) {
        Set<String> ids = wanted.stream().map(Cell::id).collect(Collectors.toSet());
        return known.find(key, Place.class)
                .map(found -> archive.folder().resolve(found.value().directory()))
                .flatMap(directory -> IfReadable.get(() -> Archive.read(directory)).stream())
                .filter(run -> run.manifest().plannedIds().containsAll(ids))
                .map(run -> only(ids, run))
                .filter(KnownRuns::isSettled)
                .findFirst();
    }

    private static Run only(Set<String> ids, Run run) {
        List<RunManifest.PlannedCell> plan = run.manifest().plan().stream()
                .filter(cell -> ids.contains(cell.id()))
                .toList();
        return new Run(
                run.directory(),
                copy(run.manifest(), set(RunManifest::plan).to(plan)),
                run.cells().stream().filter(cell -> ids.contains(cell.id())).toList());
    }

    /** Whether the seeds alone have decided all results, and the records have all on which they depend. */
    private static boolean isSettled(Run run) {
        return run.cells().stream()
                .allMatch(cell -> cell.status().isVerdict()
                        && cell.outcome() != Outcome.UNFINISHED
                        && TestRecord.in(Archive.cellFolder(run.directory(), cell.id()))
                                .filter(record -> record.gaps().isEmpty())
                                .isPresent());
    }

    /** @param inputs the files that its nodes have used outside their checkouts */
    public void add(Run run, List<Path> inputs) {
        if (isSettled(run)) {
            Place place = new Place(archive.folder().relativize(run.directory()).toString());
            known.add(key, new Recorder.Inputs(inputs, List.of(), run.manifest().start()), place);
        }
    }
}
