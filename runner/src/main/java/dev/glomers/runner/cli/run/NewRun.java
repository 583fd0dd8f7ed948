package dev.glomers.runner.cli.run;

import dev.glomers.bench.input.StoredSecrets;
import dev.glomers.bench.process.program.ShellSecrets;
import dev.glomers.bench.support.Version;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.PlayedFaults;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunManifest.Shard;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.TestList;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.run.ChallengeRaces;
import dev.glomers.runner.run.ImageCommit;
import dev.glomers.runner.run.Provenance;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.SupportedCells;
import dev.glomers.runner.run.identity.PlannedRecords;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tests that a command is about to run, with their engine.
 *
 * @param experiment has only the tests of this shard
 * @param argv the command line that runs them again
 */
record NewRun(
        Experiment experiment,
        @Nullable Shard shard,
        EngineChoice.Chosen chosen,
        long seed,
        String label,
        List<String> argv,
        ResolvedTests.Origin origin) {
    /** For tests that are those of their experiment. */
    NewRun(
            Experiment experiment,
            @Nullable Shard shard,
            EngineChoice.Chosen chosen,
            long seed,
            String label,
            List<String> argv) {
        this(experiment, shard, chosen, seed, label, argv, ResolvedTests.Origin.EXPERIMENT);
    }

    List<Cell> cells() {
        return experiment.cells();
    }

    List<Cell> cellsOfAllShards() {
        return shard == null ? cells() : chosen.supported().cells();
    }

    NewRun withCells(List<Cell> others) {
        return new NewRun(experiment.only(others), shard, chosen, seed, label, argv, origin);
    }

    /** The same run with this many repeats of some of its configurations. */
    NewRun withRepeats(List<CellGroup> groups, int repeats) {
        return withCells(origin.withRepeats(cells(), groups, repeats));
    }

    /** Whether the run adds seeds until its answer is decided. A shard has too few of the results for that. */
    boolean addsSeeds() {
        return shard == null && !origin.growing().isEmpty();
    }

    ShardOption.Part part() {
        return new ShardOption.Part(cells(), shard);
    }

    /** All shards must agree on which tests a search for races follows. */
    RunOptions withRaceTests(RunOptions options) {
        return options.withRaceTests(ChallengeRaces.chooseCells(experiment.only(cellsOfAllShards()), chosen.engine()));
    }

    /**
     * Builds with different variables leave different files, so two shards without a build in common could not show that their
     * sources were the same. Each shard therefore also makes the first build of each of its nodes, for a test of another shard.
     */
    List<Cell> cellsToBuild() {
        if (shard == null) {
            return cells();
        }
        Set<NodeSetup> own = new HashSet<>(NodeSetup.toBuild(cells()));
        Set<List<Object>> nodes = own.stream().map(NewRun::sourcesOf).collect(Collectors.toCollection(HashSet::new));
        List<Cell> all = new ArrayList<>();
        for (Cell cell : cellsOfAllShards()) {
            for (NodeSetup setup : NodeSetup.toBuild(List.of(cell))) {
                boolean isFirst = nodes.remove(sourcesOf(setup));
                // A commit stands for its sources.
                boolean isOfRevision = setup.build().orElseThrow().revision().isPresent();
                if (isFirst && !isOfRevision && own.stream().noneMatch(its -> isSameBuild(its, setup))) {
                    all.add(cell);
                }
            }
        }
        all.addAll(cells());
        return all;
    }

    private static List<Object> sourcesOf(NodeSetup setup) {
        return List.of(setup.folder(), setup.build());
    }

    private static boolean isSameBuild(NodeSetup one, NodeSetup other) {
        return sourcesOf(one).equals(sourcesOf(other)) && one.environment().equals(other.environment());
    }

    TestList list() {
        return PlannedRecords.listOf(experiment.source(), cellsOfAllShards());
    }

    /** Makes the run's directory, with all that is needed to continue the run. */
    RunWriter start(Archive archive, RunManifest manifest, RunOptions options, RunOutputs outputs) {
        TestList list = list();
        RunWriter writer = archive.startRun(manifest);
        StoredSecrets.rawCopy(experiment.source(), experiment.file()).ifPresent(writer::writeRawExperiment);
        ResolvedTests.of(this, options, outputs).writeIn(writer);
        list.writeIn(writer.directory(), manifest);
        return writer;
    }

    RunManifest manifest(Archive archive) {
        Instant start = Instant.now();
        Home home = Home.find();
        Path directory = experiment.file().toAbsolutePath().resolveSibling("");
        SortedMap<String, String> provenance = Provenance.gather(directory, home.executables(cells()), home.folder());
        provenance.put(RunManifest.VERSION, Version.number());
        provenance.putAll(Provenance.ofNodes(cells(), false));
        provenance.putAll(chosen.engine().provenance());
        chosen.supported().skipped().ifPresent(skipped -> provenance.put(SupportedCells.FACT, skipped));
        boolean isDirty = "true".equals(provenance.get("git-dirty"));
        RunInputs inputs = home.inputFiles().of(experiment, isDirty);
        provenance.putAll(inputs.facts());
        if (home.isImage()) {
            ImageCommit.in(home.folder(), home.checkout().jars().values())
                    .ifPresent(commit ->
                            provenance.putAll(commit.facts(!inputs.experiment().isAbsolute())));
        }
        if (experiment.hasSubmissions()) {
            provenance.put(RunManifest.SUBMISSIONS, "true");
        }
        if (!label.isEmpty()) {
            provenance.put("label", label);
        }
        RunManifest manifest = new RunManifest(
                        experiment.name(),
                        archive.runIdAt(experiment.name(), start),
                        experiment.question(),
                        experiment.source(),
                        chosen.engine().name(),
                        chosen.reason() + chosen.clock().text(),
                        chosen.engine().harness(),
                        provenance,
                        seed,
                        ShellSecrets.hide(argv),
                        cells().stream().map(Cell::planned).toList(),
                        shard,
                        start,
                        null,
                        List.of(),
                        null,
                        experiment.warnings().stream().map(Problem::toString).toList())
                .withClock(chosen.clock().clock());
        return origin.faults()
                .map(faults -> PlayedFaults.withOrigin(manifest, faults.origin()))
                .orElse(manifest);
    }
}
