package dev.glomers.runner.cli.run;

import dev.glomers.bench.input.StoredSecrets;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.ExtensionFlags;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.FurtherRepeats;
import dev.glomers.runner.experiment.NodeInGit;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.ExperimentRun;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.ScratchDirectory;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Makes {@code glomers run} add repeats to an archived run, instead of starting a new one. {@code compare --add-seeds}
 * repeats the run's command line with these options, in the run's working directory.
 */
final class RunExtension {
    private static final String AS_BUILT = "-sha256-as-built";

    @Option(names = ExtensionFlags.RUN, hidden = true)
    private @Nullable Path directory;

    @Option(names = ExtensionFlags.REPEATS, hidden = true)
    private int repeats;

    /** One cell of each group that is to grow. */
    @Option(names = ExtensionFlags.CELL, hidden = true)
    private List<String> ids = new ArrayList<>();

    boolean isGiven() {
        return directory != null;
    }

    private Path directory() {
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
        return ((ExperimentReader.ReadResult.Accepted) result).experiment();
    }

    /** The cells of the run, and the added ones. */
    List<Cell> cells(Experiment experiment) {
        FurtherRepeats further = new FurtherRepeats(experiment.cells());
        List<Cell> planned = Archive.manifest(directory()).plan().stream()
                .map(cell -> further.find(cell.id())
                        .orElseThrow(() -> new UserError("its experiment no longer has the test " + cell.id())))
                .toList();
        return further.fill(planned, named(planned), repeats);
    }

    private List<Cell> named(List<Cell> cells) {
        return cells.stream().filter(cell -> ids.contains(cell.id())).toList();
    }

    /** The commit that {@code --revision} meant then. A name such as HEAD may have moved since. */
    Optional<String> commitOf(NodeInGit node) {
        return Optional.ofNullable(directory)
                .map(run -> Archive.manifest(run).provenance().get(fact(node.setup()) + "-commit"));
    }

    private static String fact(NodeSetup node) {
        return "node " + node.node();
    }

    /**
     * Opens the run for its added cells.
     *
     * @param planned what a new run of these cells would record
     * @throws UserError if the tests would not be those of the run
     */
    RunWriter begin(RunManifest planned, List<Cell> cells, Engine engine, RunOptions options) {
        RunManifest run = Archive.manifest(directory());
        if (!run.harness().equals(planned.harness()) || run.clock() != planned.clock()) {
            throw new UserError("it had another engine or clock than is available now");
        }
        if (!planned.plan().containsAll(run.plan())) {
            throw new UserError("the parameters of its tests have changed");
        }
        requireSame(run, planned, fact -> fact.endsWith("-sha256") || fact.equals("image-digest"));
        Path scratch = ScratchDirectory.create();
        try {
            RunWriter trial = Archive.open(scratch).startRun(planned);
            ExperimentRun replay =
                    new ExperimentRun(engine, trial, run.seed(), options, event -> {}, Clock.systemUTC());
            boolean isStopped = ShutdownGuard.during(replay::stop, () -> replay.execute(named(cells)));
            trial.release();
            if (isStopped) {
                throw new UserError("the command was stopped");
            }
            requireSameBuilds(run, trial.manifest(), cells);
            requireSameResults(trial.directory(), named(cells), engine);
        } finally {
            Removal.remove(scratch);
        }
        return RunWriter.extend(
                directory(), planned.plan(), new RunManifest.Resumption(planned.start(), planned.argv()));
    }

    private void requireSame(RunManifest run, RunManifest now, Predicate<String> isCompared) {
        now.provenance().forEach((fact, value) -> {
            if (isCompared.test(fact) && !value.equals(run.provenance().get(fact))) {
                String program = fact.replaceFirst("-(sha256.*|commit|digest)$", "");
                throw new UserError(
                        (program.endsWith("-jar") ? "Glomers itself" : "the " + program) + " has changed since");
            }
        });
    }

    /** Two builds of one source may differ, so of a node from git, the commit counts. */
    private void requireSameBuilds(RunManifest run, RunManifest now, List<Cell> cells) {
        for (NodeSetup node : NodeSetup.toBuild(cells)) {
            boolean isFromGit = node.build().orElseThrow().revision().isPresent();
            requireSame(run, now, (fact(node) + (isFromGit ? "-commit" : AS_BUILT))::equals);
        }
    }

    /** Hashes miss the files that a node loads. But in virtual time, the same node gives a seed the same results. */
    private void requireSameResults(Path trial, List<Cell> replayed, Engine engine) {
        Map<String, CellRecord> before = byId(directory());
        Map<String, CellRecord> now = byId(trial);
        for (Cell cell : replayed) {
            CellRecord old = Objects.requireNonNull(before.get(cell.id()));
            CellRecord again = Objects.requireNonNull(now.get(cell.id()));
            if (CellTask.isRepeatable(cell, engine) && !results(old).equals(results(again))) {
                throw new UserError(
                        "its test " + cell.id() + " now has other results with the same seed, so the node or its"
                                + " files have changed, or the node is not deterministic");
            }
        }
    }

    private static Map<String, CellRecord> byId(Path run) {
        Map<String, CellRecord> cells = new TreeMap<>();
        Archive.read(run).cells().forEach(cell -> cells.put(cell.id(), cell));
        return cells;
    }

    private static List<Object> results(CellRecord cell) {
        SortedMap<String, Double> metrics = new TreeMap<>(cell.metrics());
        metrics.remove(Metric.CPU_PER_OP.label());
        return List.of(cell.status(), metrics);
    }
}
