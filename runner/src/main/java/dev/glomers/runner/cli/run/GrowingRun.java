package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Removal;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunManifest.PlannedCell;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.ShutdownGuard;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.ExperimentRun;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.ScratchDirectory;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** An archived run that is to get more repeats. They must come from the same programs as its finished tests. */
record GrowingRun(Path directory) {
    private static final String AS_BUILT = "-sha256-as-built";

    static String fact(NodeSetup node) {
        return "node " + node.node();
    }

    /** Whether a new run would have the tests of this one, and further repeats of them. */
    boolean lacksOnlyRepeatsOf(RunManifest planned) {
        RunManifest run = Archive.manifest(directory);
        return run.shard() == null
                && planned.shard() == null
                && run.differences(planned).isEmpty()
                && run.plan().size() < planned.plan().size()
                && configurations(run).equals(configurations(planned));
    }

    private static Set<List<Object>> configurations(RunManifest run) {
        Set<List<Object>> configurations = new LinkedHashSet<>();
        for (PlannedCell cell : run.plan()) {
            Map<String, String> parameters = new TreeMap<>(cell.parameters());
            parameters.keySet().removeAll(CellGroup.REPETITION);
            configurations.add(List.of(cell.name(), parameters));
        }
        return configurations;
    }

    /**
     * The quickest finished test of each of the user's programs, and a valid one if there is any. Example nodes need none,
     * since the run has the hash of their jar.
     */
    List<Cell> samplesAmong(List<Cell> cells, Engine engine) {
        Map<String, CellRecord> records = byId(directory);
        records.values().removeIf(record -> !record.status().isStarted() || record.hasEngineFailed());
        Comparator<Cell> bestFirst = Comparator.comparing((Cell cell) ->
                        Objects.requireNonNull(records.get(cell.id())).status() != CellStatus.VALID)
                .thenComparing(cell -> Timing.estimate(cell, engine));
        List<Cell> finished = cells.stream()
                .filter(cell -> cell.node().hasProcesses() && records.containsKey(cell.id()))
                .filter(cell -> CellTask.isRepeatable(cell, engine)
                        || !NodeSetup.toBuild(List.of(cell)).isEmpty())
                .toList();
        return CellGroup.by(finished, Cell::node).values().stream()
                .map(ofNode -> Collections.min(ofNode, bestFirst))
                .toList();
    }

    /**
     * Opens the run for its added cells.
     *
     * @param planned what a new run of all cells would record
     * @param samples finished cells that run again outside the archive, to show that their nodes are the same
     * @throws UserError if the tests would not be those of the run
     */
    RunWriter open(RunManifest planned, List<Cell> samples, Engine engine, RunOptions options) {
        RunManifest run = Archive.manifest(directory);
        if (!run.harness().equals(planned.harness()) || run.clock() != planned.clock()) {
            throw new UserError("it had another engine or clock than is available now");
        }
        if (!new HashSet<>(planned.plan()).containsAll(run.plan())) {
            throw new UserError("the parameters of its tests have changed");
        }
        requireSame(run, planned, fact -> fact.endsWith("-sha256") || fact.equals("image-digest"));
        if (!samples.isEmpty()) {
            replay(run, planned, samples, engine, forReplay(options));
        }
        return RunWriter.extend(directory, planned.plan(), new RunManifest.Resumption(planned.start(), planned.argv()));
    }

    /** A search for races is repeated only where it may have decided the status. */
    private RunOptions forReplay(RunOptions options) {
        Set<String> raceTested = new TreeSet<>(options.raceTested());
        byId(directory).values().stream()
                .filter(cell -> cell.status() == CellStatus.VALID)
                .forEach(cell -> raceTested.remove(cell.id()));
        return options.withFailFast(false).withRaceTests(raceTested);
    }

    private void replay(RunManifest run, RunManifest planned, List<Cell> samples, Engine engine, RunOptions options) {
        Path scratch = ScratchDirectory.create();
        try {
            RunWriter trial = Archive.open(scratch).startRun(planned);
            ExperimentRun replay =
                    new ExperimentRun(engine, trial, run.seed(), options, event -> {}, Clock.systemUTC());
            boolean isStopped = ShutdownGuard.during(replay::stop, () -> replay.execute(samples));
            trial.release();
            if (isStopped) {
                throw new UserError("the command was stopped");
            }
            requireSameBuilds(run, trial.manifest(), samples);
            requireSameResults(trial.directory(), samples, engine);
        } finally {
            Removal.remove(scratch);
        }
    }

    private static void requireSame(RunManifest run, RunManifest now, Predicate<String> isCompared) {
        now.provenance().forEach((fact, value) -> {
            if (isCompared.test(fact) && !value.equals(run.provenance().get(fact))) {
                String program = fact.replaceFirst("-(sha256.*|commit|digest)$", "");
                throw new UserError(
                        (program.endsWith("-jar") ? "Glomers itself" : "the " + program) + " has changed since");
            }
        });
    }

    /** Two builds of one source may differ, so of a node from git, the commit counts. */
    private static void requireSameBuilds(RunManifest run, RunManifest now, List<Cell> cells) {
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
