package dev.glomers.runner.cli.run;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.input.StoredSecrets;
import dev.glomers.bench.support.WorkingDirectory;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.common.RecordedCommand;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.FurtherRepeats;
import dev.glomers.runner.experiment.NodeInGit;
import dev.glomers.runner.run.Provenance;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The hidden flags of a {@link RecordedCommand}, with which {@code glomers run} continues an archived run. */
final class RunExtension {
    private @Nullable Path directory;

    @Option(names = RecordedCommand.REPEATS, hidden = true)
    private int repeats;

    /** One cell of each group that is to grow; none for all groups. */
    @Option(names = RecordedCommand.CELL, hidden = true)
    private List<String> ids = new ArrayList<>();

    /** This flag comes first, so that it applies to the paths of all others. */
    @Option(names = RecordedCommand.RUN, hidden = true)
    void setDirectory(Path run) {
        directory = run;
        WorkingDirectory.set(RecordedCommand.directoryOf(Archive.manifest(run)));
    }

    boolean isGiven() {
        return directory != null;
    }

    /** Whether {@code compare} has chosen the groups, and shows the outcome itself. */
    boolean isForComparison() {
        return !ids.isEmpty();
    }

    Path directory() {
        return Objects.requireNonNull(directory);
    }

    /** The experiment with the text that it had then, since its file is often what was edited between two runs. */
    Experiment experiment(boolean hasOwnNode) {
        RunManifest run = Archive.manifest(directory());
        Path recorded = RunInputs.in(run.provenance())
                .orElseThrow(() -> new UserError("it does not record where its experiment was"))
                .experiment();
        Path file = Home.find().folder().resolve("experiments").resolve(recorded);
        if (Files.isDirectory(file)) {
            return ExperimentArgument.read(file, hasOwnNode);
        }
        ExperimentReader reader = new ExperimentReader(Home.find().experiments());
        ExperimentReader.ReadResult result = (hasOwnNode ? reader.withoutNodes() : reader)
                .read(file, StoredSecrets.reveal(run.source(), Archive.rawExperiment(directory()), file));
        if (result instanceof ExperimentReader.ReadResult.Rejected rejected) {
            throw new UserError(
                    "its experiment no longer works: " + rejected.problems().get(0));
        }
        Experiment revealed = ((ExperimentReader.ReadResult.Accepted) result).experiment();
        // Hiding the values again need not give the very same text.
        return copy(revealed, set(Experiment::source).to(run.source()));
    }

    /** The cells of the run, and the added ones. Empty for a shard, whose flags choose its cells again. */
    Optional<List<Cell>> cells(Experiment experiment) {
        if (directory == null || Archive.manifest(directory).shard() != null) {
            return Optional.empty();
        }
        FurtherRepeats further = new FurtherRepeats(experiment.cells());
        List<Cell> planned = Archive.manifest(directory()).plan().stream()
                .map(cell -> further.find(cell)
                        .orElseThrow(() -> new UserError("its experiment no longer has the test " + cell.id())))
                .toList();
        List<Cell> growing = planned.stream()
                .filter(cell -> !isForComparison() || ids.contains(cell.id()))
                .toList();
        return Optional.of(further.fill(planned, growing, repeats));
    }

    /** The commit that {@code --revision} meant then. A name such as HEAD may have moved since. */
    Optional<String> commitOf(NodeInGit node) {
        return Optional.ofNullable(directory)
                .map(run -> Archive.manifest(run).provenance().get(Provenance.commitFact(node.setup())));
    }
}
