package dev.glomers.runner.cli.run;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.input.StoredSecrets;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.support.json.JsonMistake;
import dev.glomers.bench.support.json.JsonTexts;
import dev.glomers.bench.support.json.RecordReader;
import dev.glomers.bench.support.json.RecordWriter;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.cli.selection.NodeOption;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.FurtherRepeats;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.RecordedFaults;
import dev.glomers.runner.programs.choice.Candidates;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.support.UserError;
import dev.glomers.wire.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * The tests of a run after all flags have chosen and changed them, with their engine. A run keeps this among its raw files, and goes
 * on from it in any directory. References stand for the secrets.
 *
 * @param experiment the absolute path of its file
 * @param tests those of all shards. Only the text of the experiment describes services, so their tests have no nodes here
 */
record ResolvedTests(
        Path experiment,
        Origin origin,
        List<Cell> tests,
        EngineChoice.Settings engine,
        Options options,
        RunOutputs outputs) {
    /**
     * What the command has done to the experiment's tests, as far as it has to be done again for further ones.
     *
     * @param script that of {@code --build}, if it has run in the working tree; may be empty
     * @param built the paths of {@code --node} whose projects were built before their tests were chosen
     * @param growing the cases that get more seeds until their comparison is decided
     */
    record Origin(
            boolean hasOwnNodes,
            String script,
            List<Path> built,
            Optional<FaultFlags.Played> faults,
            List<String> growing) {
        static final Origin EXPERIMENT = new Origin(false, "", List.of(), Optional.empty(), List.of());

        /** @param written the experiment before its nodes were replaced */
        static Origin of(NodeOption node, Experiment written, List<Cell> tests, Optional<FaultFlags.Played> faults) {
            List<NodeSetup> later = NodeSetup.toBuild(tests);
            boolean hasRevisions = later.stream()
                    .anyMatch(setup -> setup.build().orElseThrow().revision().isPresent());
            List<NodeSpec.Command> named = node.isGiven() && later.isEmpty() ? node.named(written) : List.of();
            return new Origin(
                    node.isGiven(),
                    hasRevisions ? "" : node.build(),
                    named.stream().map(NodeSpec.Command::executable).distinct().toList(),
                    faults,
                    List.of());
        }

        Origin withGrowing(List<String> cases) {
            return new Origin(hasOwnNodes, script, built, faults, cases);
        }

        /** These cells, with at least this many repeats of some of their configurations. */
        List<Cell> withRepeats(List<Cell> cells, List<CellGroup> groups, int repeats) {
            Set<String> ids = groups.stream().map(group -> group.first().id()).collect(Collectors.toSet());
            return withRepeats(cells, cell -> ids.contains(cell.id()), repeats);
        }

        List<Cell> withRepeats(List<Cell> cells, Predicate<Cell> isWanted, int repeats) {
            List<Cell> all = new FurtherRepeats(cells)
                    .fill(cells, cells.stream().filter(isWanted).toList(), repeats);
            if (all.size() == cells.size()) {
                return cells;
            }
            Set<String> earlier = cells.stream().map(Cell::id).collect(Collectors.toSet());
            return faults.map(played -> new RecordedFaults(Archive.read(played.run())))
                    .map(recorded -> all.stream()
                            .map(cell -> earlier.contains(cell.id()) ? cell : FaultFlags.withOwnFaults(cell, recorded))
                            .toList())
                    .orElse(all);
        }
    }

    /** The {@link RunOptions} that the user has set. */
    record Options(
            Optional<Integer> jobs,
            int retries,
            boolean failsDisturbed,
            boolean packsStores,
            boolean runsTwice,
            Optional<SearchBudget> raceBudget) {
        private static Options of(RunOptions options) {
            return new Options(
                    options.jobs().stream().boxed().findFirst(),
                    options.retries().count(),
                    options.failsDisturbed(),
                    options.packsStores(),
                    options.runsTwice(),
                    options.races().budget());
        }

        /** @param now its jobs and retries count if they are set, since these change no result */
        RunOptions addedTo(RunOptions now) {
            OptionalInt stored = jobs.map(OptionalInt::of).orElseGet(OptionalInt::empty);
            return now.withJobs(now.jobs().isPresent() ? now.jobs() : stored)
                    .withRetries(now.retries().count() > 0 ? now.retries().count() : retries, RunOptions.FIRST_PAUSE)
                    .withFailsDisturbed(failsDisturbed)
                    .withPacking(packsStores)
                    .withTwice(runsTwice)
                    .withRaceBudget(raceBudget);
        }
    }

    static ResolvedTests of(NewRun run, RunOptions options, RunOutputs outputs) {
        NodeSpec none = new NodeSpec.Missing(CellStatus.NOT_RUN, "");
        return new ResolvedTests(
                run.experiment().file().toAbsolutePath(),
                run.origin(),
                run.cellsOfAllShards().stream()
                        .map(test -> test.node() instanceof NodeSpec.Services ? test.with(none) : test)
                        .toList(),
                run.chosen().settings(),
                Options.of(options),
                outputs);
    }

    /** The defaults if the run has no readable list, which {@link #readAndBuild} then says. */
    static RunOutputs outputsOf(Path run) {
        return part(run, "outputs", RunOutputs.class).orElse(RunOutputs.DEFAULT);
    }

    /** See {@link Origin#growing}. */
    static List<String> growingCasesOf(Path run) {
        return part(run, "origin", Origin.class).map(Origin::growing).orElse(List.of());
    }

    private static <T extends Record> Optional<T> part(Path run, String key, Class<T> type) {
        try {
            return Archive.resolvedTests(run)
                    .map(text -> RecordReader.read(Json.parse(text).path(key), type));
        } catch (JacksonException | JsonMistake e) {
            return Optional.empty();
        }
    }

    void writeIn(RunWriter run) {
        ObjectNode json = RecordWriter.write(this);
        JsonTexts.replace(json, "origin", (key, text) -> Secrets.maskOutput(text));
        JsonTexts.replace(json, "tests", (key, text) -> Secrets.maskOutput(text));
        run.writeResolvedTests(json + "\n");
    }

    /** A stored list, and its experiment with the text that it had then. */
    record Read(ResolvedTests resolved, Experiment experiment) {}

    /**
     * Reads the tests of a run, and builds their projects in the working tree again, as the run's command did.
     *
     * @throws UserError if the run has no such list, or if something that the list needs is gone
     */
    static Read readAndBuild(Path run, NodeBuilds builds) throws InterruptedException {
        try {
            ObjectNode json = Archive.resolvedTests(run)
                    .map(Json::parse)
                    .filter(ObjectNode.class::isInstance)
                    .map(ObjectNode.class::cast)
                    .orElseThrow(() -> new UserError("it has no list of its tests: it is from version 1.8 or"
                            + " earlier, is not from glomers run, or lacks its directory store"));
            JsonTexts.replace(json, "origin", (key, text) -> StoredSecrets.revealWord(text));
            Origin origin = RecordReader.read(json.path("origin"), Origin.class);
            build(origin, Archive.manifest(run), builds);
            // The experiment has the secrets to which the tests refer.
            Experiment experiment =
                    experimentOf(run, Path.of(json.path("experiment").asString()), origin);
            JsonTexts.replace(json, "tests", (key, text) -> StoredSecrets.revealWord(text));
            ResolvedTests resolved = RecordReader.read(json, ResolvedTests.class);
            return new Read(resolved, experiment.only(resolved.withNodesOf(experiment)));
        } catch (JacksonException | JsonMistake e) {
            throw new UserError("its list of tests is damaged, or is from another version of Glomers");
        }
    }

    private static void build(Origin origin, RunManifest run, NodeBuilds builds) throws InterruptedException {
        Path directory = run.folder().orElse(Path.of("")).toAbsolutePath();
        if (!Files.isDirectory(directory)) {
            throw new UserError("it was started in " + directory + ", which is not on this machine");
        }
        builds.workIn(directory);
        builds.runHere(origin.script());
        for (Path node : origin.built()) {
            try {
                Optional<Candidates> unused =
                        builds.programsAt(node, origin.script().isEmpty() ? NodeSetup.NodeBuild.AUTO : origin.script());
            } catch (UnusableNodeException e) {
                throw new UserError("--node " + node + ": " + e.getMessage());
            }
        }
    }

    /** Its file is often what was edited between two runs, so the stored text counts. */
    private static Experiment experimentOf(Path run, Path file, Origin origin) {
        if (Files.isDirectory(file)) {
            return ExperimentArgument.read(file, origin.hasOwnNodes());
        }
        String source = Archive.manifest(run).source();
        ExperimentReader reader = new ExperimentReader(Home.find().experiments());
        ExperimentReader.ReadResult result = (origin.hasOwnNodes() ? reader.withoutNodes() : reader)
                .read(file, StoredSecrets.reveal(source, Archive.rawExperiment(run), file));
        if (result instanceof ExperimentReader.ReadResult.Rejected rejected) {
            throw new UserError(
                    "its experiment no longer works: " + rejected.problems().get(0));
        }
        Experiment revealed = ((ExperimentReader.ReadResult.Accepted) result).experiment();
        // Hiding the values again need not give the very same text.
        return copy(revealed, set(Experiment::source).to(source));
    }

    /** The tests with the services of the experiment, and with the commits that its names, such as HEAD, mean now. */
    private List<Cell> withNodesOf(Experiment written) {
        if (origin.hasOwnNodes() || written.cells().stream().noneMatch(ResolvedTests::hasNodeOfText)) {
            return tests;
        }
        FurtherRepeats all = new FurtherRepeats(written.cells());
        List<Cell> complete = new ArrayList<>();
        for (Cell test : tests) {
            Cell listed = all.find(test.planned())
                    .orElseThrow(() -> new UserError("its experiment no longer has the test " + test.id()));
            complete.add(hasNodeOfText(listed) ? test.with(listed.node()) : test);
        }
        return complete;
    }

    private static boolean hasNodeOfText(Cell test) {
        return test.node() instanceof NodeSpec.Services
                || test.setup()
                        .flatMap(NodeSetup::build)
                        .flatMap(NodeSetup.NodeBuild::revision)
                        .isPresent();
    }
}
