package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Identity;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.archive.RunIdentity;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.Provenance;
import dev.glomers.runner.run.RunIdentities;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an archived run can go on as a planned one, and opens it. Each way to resume a run or to add repeats
 * comes here, and only the {@link Identity identities} decide.
 */
final class Continuation {
    private final NewRun planned;
    private final RunManifest manifest;
    private final Identity identity;
    private final RunOptions options;
    private final NodeBuilds builds;
    private final Map<Path, RunIdentities.Check> checks = new TreeMap<>();
    private @Nullable List<Cell> built;
    private ProgramFates fates = new ProgramFates(List.of());

    /** @param builds must stay open until the run has ended */
    Continuation(NewRun planned, RunManifest manifest, RunOptions options, NodeBuilds builds) {
        this.planned = planned;
        this.manifest = manifest;
        this.identity = planned.identity(manifest, options);
        this.options = options;
        this.builds = builds;
    }

    /** An open run, and all {@linkplain NewRun#cellsToBuild its cells}. */
    record Opened(RunWriter writer, List<Cell> cells) {}

    boolean hasSamePlan(Path run) {
        return differencesOfPlan(run, false).isEmpty();
    }

    private List<String> differencesOfPlan(Path run, boolean mayGrow) {
        return RunIdentity.differences(run, Archive.manifest(run), identity, manifest, mayGrow);
    }

    /** Whether a node that needs no build has changed. */
    boolean hasChangedWithoutBuild(Path run) {
        List<Cell> ready = finished(run, planned.cells()).stream()
                .filter(cell -> NodeSetup.toBuild(List.of(cell)).isEmpty())
                .toList();
        return !identitiesOf(run).check(ready).changes().isEmpty();
    }

    /** All that differs. This builds the nodes, unless another process is writing the run, which cannot be opened then. */
    List<String> differences(Path run, boolean mayGrow) {
        List<String> differences = differencesOfPlan(run, mayGrow);
        return differences.isEmpty() && !Archive.isBeingWritten(run)
                ? check(run).changes()
                : differences;
    }

    private RunIdentities.Check check(Path run) {
        return checks.computeIfAbsent(run, first -> {
            List<Cell> cells = finished(run, planned.cells()).isEmpty() ? List.of() : finished(run, builtCells());
            return identitiesOf(run).check(cells);
        });
    }

    private RunIdentities identitiesOf(Path run) {
        return new RunIdentities(run, Archive.manifest(run), planned.chosen().engine(), options);
    }

    private static List<Cell> finished(Path run, List<Cell> cells) {
        return cells.stream()
                .filter(cell -> RunWriter.completeCell(run, cell.id()).isPresent())
                .toList();
    }

    /** Builds the nodes of all cells together, as the first session did, so that they share the same directories. */
    private List<Cell> builtCells() {
        if (built == null) {
            try {
                built = builds.readyFor(planned.chosen().engine(), planned.cellsToBuild(), found -> fates = found);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new UserError("The build was interrupted.");
            }
        }
        return built;
    }

    /** Opens a run that has no {@link #differences}. */
    Opened open(Path run, Terminal terminal) {
        RunWriter writer =
                RunWriter.extend(run, manifest.plan(), new RunManifest.Resumption(manifest.start(), manifest.argv()));
        // A node without a finished test may have changed.
        if (built != null) {
            writer.addProvenance(Provenance.ofBuilds(planned.cellsToBuild(), built));
            fates.addTo(writer);
        }
        long there = manifest.plan().stream()
                .filter(cell -> writer.isWritten(cell.id()))
                .count();
        terminal.text("Resuming %s: %s of %s tests are finished"
                .formatted(writer.directory(), there, manifest.plan().size()));
        List<String> unseen = checks.containsKey(run) ? check(run).unseen() : List.of();
        if (!unseen.isEmpty()) {
            terminal.text("Nothing that they have recorded has changed. " + String.join(" ", unseen));
        }
        return new Opened(writer, built == null ? planned.cellsToBuild() : built);
    }
}
