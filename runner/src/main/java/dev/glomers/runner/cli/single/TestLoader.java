package dev.glomers.runner.cli.single;

import dev.glomers.bench.hunt.FaultSeeds;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedStores;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.input.lookup.CaseWorkload;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.protocol.Programs;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.cli.common.ArchiveOption;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.selection.CellSelection;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.experiment.ChallengeLimits;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.UnjudgedLimits;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Decides what the argument of {@code test}, {@code shrink} or {@code replay} names, and loads that test.
 *
 * @param values the options of the test that the user has set
 */
record TestLoader(TestArguments arguments, Map<TestOption, String> values, ArchivedTests archived, CellLoader cells) {
    private static final Path HERE = Path.of("").toAbsolutePath();
    /** Keys that an experiment has, but not a file that only defines a workload. */
    private static final List<String> EXPERIMENT_KEYS = List.of("question", "node", "nodes", "cases", "matrix");
    /** Keys that make a file an experiment, unless the command names a node for its workload. */
    private static final List<String> SYSTEM_KEYS = List.of("services", "compose");

    /** A loader for a command that has no flags to change the test, and only calls {@link #stored}. */
    static TestLoader ofStored(GlomersCommand command, ArchiveOption archive, Path target, CellSelection selection) {
        UserError.require(!target.toString().isBlank(), TestArguments.LABEL, "an empty string", "a stored test");
        CellLoader unused = new CellLoader(command, new NodeBuilds(archive.folder(), event -> {}));
        return new TestLoader(TestArguments.naming(target), Map.of(), new ArchivedTests(archive, selection), unused);
    }

    /** Loads a new test of a workload or an experiment, or else a stored test. */
    LoadedTest any() throws InterruptedException {
        String target = arguments.target();
        if (target.isEmpty()) {
            return ofWorkload(Objects.requireNonNull(arguments.workload));
        }
        if (isWorkload(target)) {
            UserError.require(arguments.workload == null, "--workload", "a second workload", "only " + target);
            return ofWorkload(target);
        }
        if (ExperimentArgument.matches(target) && isExperiment(target)) {
            return cells.load(arguments, values);
        }
        return archived.locate(target).map(this::ofPath).orElseThrow(this::nothingFound);
    }

    /** Loads a test that has run before. An experiment stands for the newest run of one of its cells. */
    LoadedTest stored() {
        return ofPath(locateStored());
    }

    /**
     * Like {@link #stored}, but takes the shrunk scenario of a hunt's failure if the hunt wrote one. An experiment without
     * results stands for a new test of its cell.
     */
    LoadedTest shrunk() throws InterruptedException {
        String target = arguments.target();
        if (!target.isEmpty()
                && !isWorkload(target)
                && ExperimentArgument.matches(target)
                && isExperiment(target)
                && !archived.hasResultsOf(target)) {
            return cells.load(arguments, values);
        }
        Path path = locateStored();
        Path scenario = Path.of(ArchivedTests.directoryOfFailure(path) + ".txt");
        return ofPath(ArchivedTests.isFailureFile(path) && Files.isRegularFile(scenario) ? scenario : path);
    }

    /** The file or the directory from which {@link #stored} loads the test. */
    Path locateStored() {
        String target = arguments.target();
        UserError.require(!target.isEmpty(), "--workload", "no test to replay", "a stored test before it");
        Optional<Path> path = archived.locate(target);
        boolean isNew = path.isEmpty()
                ? isWorkload(target) || ExperimentArgument.matches(target)
                : ExperimentArgument.isYaml(path.get().toString());
        if (isNew && (!target.contains(".") || Files.exists(Path.of(target)))) {
            String fix = archived.huntWithFailure(target)
                    .map(hunt -> "for the failure of a hunt, name that hunt in its place: " + hunt)
                    .orElseGet(
                            () -> "to run a new test: " + Terminal.command(List.of(Launchers.GLOMERS, "test", target)));
            throw new UserError(target + ": found no run of it in "
                    + archived.archive().folder() + ", so there is nothing to replay\n    " + fix);
        }
        return path.orElseThrow(() -> new UserError(target + ": found no such file or run\n    expected the"
                + " directory of a test, a failure of a hunt, a store, or a scenario or plan file"));
    }

    /** Some of our experiments have the name of their workload. With a node and without a cell, it is the workload. */
    private boolean isWorkload(String target) {
        if (Workloads.builtInNames().contains(target)) {
            return !arguments.selection.isGiven() && (arguments.namesNode() || !isUsersExperiment(target));
        }
        return CaseWorkload.of(target).isPresent() || target.contains(".jar:") || isWorkloadFile(target);
    }

    private boolean isUsersExperiment(String name) {
        return Files.isRegularFile(Path.of(name + ".yaml")) && !isWorkloadFile(name + ".yaml");
    }

    /** Any existing file counts as a possible experiment elsewhere, but here it may also be a scenario or a plan. */
    private static boolean isExperiment(String target) {
        Path path = Path.of(target);
        return ExperimentArgument.isYaml(target)
                || !Files.exists(path)
                || Home.find().experiments().names().contains(target) && ExperimentArgument.isProgram(path);
    }

    private boolean isWorkloadFile(String target) {
        if (!ExperimentArgument.isYaml(target)) {
            return false;
        }
        try {
            String text = TextFile.read(Path.of(target), 4 * YamlReader.MAX_CHARACTERS);
            return new YamlReader(new Problems(target)).read(text).orElse(null) instanceof Yaml.Mapping root
                    && root.has(WorkloadLoader.WORKLOAD)
                    && EXPERIMENT_KEYS.stream().noneMatch(root::has)
                    && (arguments.namesNode() || SYSTEM_KEYS.stream().noneMatch(root::has));
        } catch (IOException e) {
            // The reader of experiments says what is wrong with the file.
            return false;
        }
    }

    private LoadedTest ofWorkload(String workload) {
        if (!arguments.namesNode()) {
            String ours = Programs.names().contains(workload) ? ", or the example node with --program " + workload : "";
            throw new UserError(workload + ": found a workload, but no node; name yours with --node ./my-node" + ours);
        }
        try {
            var unused = WorkloadLoader.find(workload, HERE);
        } catch (WorkloadLoader.UnusableWorkloadException e) {
            String why = String.valueOf(e.getMessage());
            throw new UserError(why.startsWith(workload) ? why : workload + ": " + why);
        }
        for (String word : arguments.node.isGiven() ? arguments.arguments : List.<String>of()) {
            if (word.startsWith("--") && TestOption.of(word.substring(2)).isPresent()) {
                String warning = word + ": found an option of the test after --, where only your node sees it";
                cells.command().err().println(cells.command().terminal().warning(warning));
            }
        }
        if (arguments.selection.isGiven()) {
            SingleTestCommand.warnOfIdle(
                    cells.command(), "--only or --cell", "it needs an experiment, and not a workload");
        }
        List<String> ids = arguments.nodeIds(values);
        if (ids.isEmpty() && !arguments.nodeIds(Map.of()).isEmpty()) {
            SingleTestCommand.warnOfIdle(cells.command(), "--nodes", "--node-count replaces it");
        }
        int nodes = ids.isEmpty() ? Integer.parseInt(value(TestOption.NODE_COUNT)) : ids.size();
        TestDraft settings = arguments.settings(values, Optional.of(workload)).workload(workload);
        if (!values.containsKey(TestOption.CONCURRENCY)
                && WorkloadFactory.problem(workload, nodes, nodes).isPresent()) {
            // Each key of such a workload has twice as many clients as there are nodes.
            settings.values(Map.of(TestOption.CONCURRENCY, "2n"));
        }
        if (arguments.seed == null) {
            LongStream seeds = LongStream.iterate(arguments.lowestSeed, seed -> seed + 1);
            settings.seed(FaultSeeds.first(nodes, this::value, seeds).orElse(arguments.lowestSeed));
        }
        return new LoadedTest(settings.toTest(HERE), "", Optional.empty());
    }

    private String value(TestOption option) {
        return OptionRules.normal(option, values.getOrDefault(option, option.defaultValue()));
    }

    private LoadedTest ofPath(Path path) {
        return read(path).storedIn(path);
    }

    private LoadedTest read(Path path) {
        if (ExperimentArgument.isProgram(path) && !path.toString().matches(".*\\.(txt|json)")) {
            throw new UserError(path + ": found a program; if it is your node, name a workload for it:\n    "
                    + Terminal.command(List.of(Launchers.GLOMERS, "test", "echo", "--node", path.toString())));
        }
        TestDraft overrides = arguments
                .settings(values, Optional.ofNullable(arguments.workload))
                .defaultSeed(0);
        Optional<HuntFailure> failure = ArchivedTests.failureFile(path).map(HuntRecord::readFind);
        if (failure.isPresent()) {
            return ofFailure(failure.get(), path, overrides);
        }
        Optional<CellRecord> cell = ArchivedTests.cellIn(path);
        if (cell.isPresent()) {
            return ofCell(cell.get(), path, overrides);
        }
        boolean isHistory = String.valueOf(path.getFileName()).matches("history\\..*|.*\\.edn(\\.gz)?");
        Path saved = isHistory ? path.resolveSibling("") : path;
        boolean isInStore = isHistory || Files.isDirectory(path) || path.endsWith("plan.json");
        Optional<Path> store = isInStore
                ? SavedStores.findStore(Files.isDirectory(saved) ? saved : path.resolveSibling(""))
                : Optional.empty();
        if (isHistory && store.isEmpty()) {
            throw new UserError(path + ": found a history without its test, so nothing can run again\n    to check it: "
                    + Terminal.command(List.of(Launchers.GLOMERS, "check", path.toString())));
        }
        PreparedTest test = SavedTests.load(saved, HERE, overrides);
        return new LoadedTest(test, path.toString(), store.map(EarlierResult::ofStore));
    }

    /** @param path the failure's JSON file, or its shrunk scenario */
    private static LoadedTest ofFailure(HuntFailure failure, Path path, TestDraft overrides) {
        PreparedTest test;
        Optional<Path> history = Optional.empty();
        if (ArchivedTests.isFailureFile(path)) {
            Path directory = ArchivedTests.directoryOfFailure(path);
            // Without a store, only the arguments describe the test. Their paths are absolute.
            test = SavedStores.findPlan(directory).isPresent()
                    ? SavedTests.load(directory, HERE, overrides)
                    : SavedTests.fromRecord(ofBench(failure.argv(), path), harnessOf(path), HERE, overrides)
                            .onThisMachine();
            history = EarlierResult.historyIn(directory.resolve("store"));
        } else {
            PreparedTest shrunk = SavedTests.load(path, HERE, overrides);
            test = ArchivedTests.failureFile(path)
                    .map(ArchivedTests::directoryOfFailure)
                    .flatMap(SavedStores::findPlan)
                    .map(plan -> SavedTests.shrunkFrom(plan, shrunk, overrides))
                    .orElse(shrunk);
        }
        EarlierResult earlier = new EarlierResult(Optional.of(failure.status()), failure.failure(), history);
        return new LoadedTest(test, failure.cell(), Optional.of(earlier));
    }

    private static String harnessOf(Path failure) {
        return HuntRecord.manifest(failure.toAbsolutePath().resolve("../..").normalize())
                .run()
                .harness();
    }

    /** Returns the recorded arguments of a test, and refuses those of Maelstrom, whose tests have no seed. */
    private static List<String> ofBench(List<String> argv, Path path) {
        if (!argv.contains("--seed")) {
            throw new UserError(
                    path + ": found a test that did not run on the simulator, so it has no seed to reproduce it"
                            + "\n    its report has the command that runs the test again");
        }
        return argv;
    }

    private LoadedTest ofCell(CellRecord cell, Path directory, TestDraft overrides) {
        Optional<Path> store = SavedStores.findStore(directory);
        // glomers clean --stores removes the store, but the cell's record still describes the test.
        PreparedTest test = store.isPresent()
                ? SavedTests.load(directory, HERE, overrides)
                : SavedTests.fromRecord(ofBench(cell.argv(), directory), cell.harness(), HERE, overrides)
                        .onThisMachine();
        List<Expectation> expectations = new ArrayList<>();
        cell.expectations().forEach(result -> Expectation.of(result).ifPresent(expectations::add));
        EarlierResult earlier =
                new EarlierResult(Optional.of(cell.status()), "", store.flatMap(EarlierResult::historyIn));
        List<Expectation> ofChallenge = values.isEmpty()
                ? List.of()
                : new ChallengeLimits(Home.find().experiments()).of(cell.name(), cell.parameters());
        UnjudgedLimits unjudged = UnjudgedLimits.ofFlags(expectations, ofChallenge, cell.parameters(), values);
        return new LoadedTest(
                test, directory.toString(), unjudged.replacedIn(expectations), expectations, Optional.of(earlier));
    }

    private UserError nothingFound() {
        String target = arguments.target();
        if (target.contains("/") || target.contains(".")) {
            return new UserError(target + ": found no such file or directory");
        }
        List<String> experiments = Home.find().experiments().names();
        List<String> known = new ArrayList<>(Workloads.builtInNames());
        known.addAll(experiments);
        String hint = Nearest.hint(target, known);
        return new UserError(target + ": found no workload, experiment or file of this name"
                + (hint.isEmpty() ? "" : "; " + hint) + "\n    workloads: "
                + String.join(", ", Workloads.builtInNames())
                + (experiments.isEmpty() ? "" : "\n    experiments: " + String.join(", ", experiments)));
    }
}
