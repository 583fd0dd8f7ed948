package dev.glomers.bench.input;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.Nearest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The flags of a test: the {@link TestOption}s, and some that only make sense on a command line. The same flags are in
 * the {@code test} line of a scenario, and in the records of an archive. {@link PlanFlags} writes them.
 */
public final class TestFlags {
    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            description =
                    "Use this workload, which is a name or a YAML file. Default: " + TestDraft.DEFAULT_WORKLOAD + ".")
    private @Nullable String workload;

    @Option(names = "--bin", paramLabel = "FILE", description = "Start this executable for each node.")
    private @Nullable Path bin;

    @Option(
            names = "--program",
            paramLabel = "NAME",
            description =
                    "Test this example node inside the simulator, instead of an executable that --bin" + " names.")
    private @Nullable String program;

    @Option(
            names = "--system",
            paramLabel = "FILE",
            description = "Test the services of this experiment, instead of an executable that --bin names."
                    + " Without -w, the test has the experiment's workload."
                    + " The arguments change the services, as in `-- --app.count 3`.")
    private @Nullable Path system;

    @Option(
            names = "--cwd",
            paramLabel = "DIR",
            description = "Start the executable in this directory. A relative path of --bin then starts there, too.")
    private @Nullable Path cwd;

    @Option(
            names = "--env",
            paramLabel = "NAME=VALUE",
            description = "Start the executable with this environment variable.")
    private Map<String, String> environment = new TreeMap<>();

    @Option(
            names = "--nodes",
            paramLabel = "LIST",
            split = ",\\s*",
            splitSynopsisLabel = ",",
            description = "Give the nodes these ids, separated by commas. --node-count overrides this flag.")
    private List<String> nodes = List.of();

    @Option(
            names = {"-n", "--node"},
            paramLabel = "ID",
            description = "Add a node with this id.")
    private List<String> node = List.of();

    @Option(
            names = "--nodes-file",
            paramLabel = "FILE",
            description = "Read the ids of the nodes from this file, which has one id on each line.")
    private @Nullable Path nodesFile;

    @Option(
            names = "--seed",
            paramLabel = "INT",
            description = "Set the seed from which all random choices follow. In virtual time, the same seed"
                    + " gives the same history. Default: a fresh seed with which every fault affects a node,"
                    + " which the command prints.")
    private @Nullable Long seed;

    @Option(
            names = "--clock",
            paramLabel = "CLOCK",
            description = "Run the test in `virtual` time or on the `real` clock. With `auto`, the test uses"
                    + " virtual time where it is available. Default: auto.")
    private @Nullable String clock;

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "Replay this scenario, which is a text file that scripts ops, faults and message"
                    + " delays. Flags on the command line override the settings in the file. See"
                    + " docs/faults.md.")
    private @Nullable Path scenario;

    /** Stored flags have only {@code [secret:NAME]} for the values of these files. */
    @Option(names = SecretNames.FLAG, hidden = true)
    private List<Path> valuesFrom = List.of();

    /** Replaces the store in {@code bench shrink STORE}. */
    @Option(names = "--plan", hidden = true)
    private @Nullable Path plan;

    @Option(
            names = "--scenario-out",
            paramLabel = "FILE",
            description = "Write the ops, faults and message delays of the test to this scenario file.")
    private @Nullable Path scenarioOut;

    @Option(
            names = "--test-count",
            paramLabel = "NUM",
            description =
                    "Run the test this many times, and stop at the first test that is not valid. Default:" + " 1.")
    private int testCount = 1;

    /** Jepsen's flags that have no effect here. */
    @Option(
            names = {"--no-ssh", "--leave-db-running", "--logging-json", "--strict-host-key-checking"},
            hidden = true)
    @SuppressWarnings("UnusedVariable")
    private boolean ignoredSwitch;

    @Option(
            names = {"--username", "--password", "--ssh-private-key"},
            hidden = true)
    @SuppressWarnings("UnusedVariable")
    private @Nullable String ignoredValue;

    @Parameters(paramLabel = "ARGUMENT", description = "The words after `--` are passed to the node as its arguments.")
    private List<String> arguments = List.of();

    /** Holds the flags where no command does. */
    @Command
    private static final class InFile {
        @Mixin
        private final TestFlags flags = new TestFlags();
    }

    /** @throws InvalidTestException for an unknown flag, or a missing value */
    static TestFlags parse(List<String> words) {

        InFile command = new InFile();
        try {
            OptionFlags.parser(command, List.of(TestOption.values())).parseArgs(words.toArray(String[]::new));

        } catch (UnmatchedArgumentException e) {
            String flag = e.getUnmatched().get(0);
            String hint = Nearest.hint(flag.replaceFirst("^--", ""), TestOption.labels());
            throw new InvalidTestException("Unknown option: " + flag + (hint.isEmpty() ? "" : "; " + hint));
        } catch (ParameterException e) {
            throw new InvalidTestException(String.valueOf(e.getMessage()));
        }
        return command.flags;
    }

    public int testCount() {
        if (testCount <= 0) {
            throw InvalidTestException.ofFlag("--test-count", testCount, "Must be a whole number above 0");
        }
        return testCount;
    }

    /**
     * Creates a test for the command {@code bench}, and checks that it can run on this machine. That command stands in for
     * Maelstrom, so only a flag or a saved test turns the strict checks on.
     *
     * @param directory where relative paths start
     * @throws InvalidTestException if the flags are wrong or incomplete
     */
    public PreparedTest test(Path directory, TestDraft.SeedChoice seedChoice) {
        TestDraft defaults = new TestDraft().defaultSeed(seedChoice);
        if (!isSaved(directory) && !draft(directory).has(TestOption.STRICT)) {
            defaults.values(Map.of(TestOption.STRICT, "false"));
        }
        PreparedTest test = read(directory, defaults).onThisMachine();
        return scenarioOut == null ? test : test.withScenarioOut(directory.resolve(scenarioOut));
    }

    /** Whether a plan or a scenario has the settings of the test. */
    private boolean isSaved(Path directory) {
        return plan != null
                || scenario(directory)
                        .filter(file -> !file.flags().isEmpty() || file.plan().isPresent())
                        .isPresent();
    }

    /** The overrides replace these flags, which in turn replace the settings of a store or a scenario. */
    PreparedTest read(Path directory, TestDraft overrides) {
        TestDraft draft = draft(directory).overrideWith(overrides);
        if (plan != null) {
            PreparedTest stored = SavedTests.read(plan, directory, draft);
            return scenario(directory).map(stored::withScenario).orElse(stored);
        }
        return scenario == null ? draft.describe(directory) : SavedTests.ofScenario(scenario, directory, draft);
    }

    /** Whether the test comes from a store. */
    public boolean isStored() {
        return plan != null;
    }

    public Optional<Scenario> scenario(Path directory) {
        return Optional.ofNullable(scenario).map(file -> ScenarioFile.read(file.toString(), directory));
    }

    TestDraft draft(Path directory) {
        Map<TestOption, String> values = OptionFlags.checked(Objects.requireNonNull(spec));
        valuesFrom.forEach(file ->
                StoredSecrets.read(directory.resolve(file).toAbsolutePath().normalize()));
        // As in Jepsen, a node count replaces --nodes, but not the other flags with ids.
        List<String> ids = new ArrayList<>(nodesFile == null ? List.of() : NodeIds.read(nodesFile, directory));
        if (!values.containsKey(TestOption.NODE_COUNT)) {
            ids.addAll(nodes);
        }
        ids.addAll(node);
        return new TestDraft()
                .workload(workload)
                .node(nodeChoice(directory))
                .arguments(arguments)
                .nodeIds(ids)
                .values(values)
                .seed(seed)
                .clock(clock);
    }

    private @Nullable NodeChoice nodeChoice(Path directory) {
        if (system != null && (bin != null || program != null)) {
            throw new InvalidTestException("Expected either --system FILE or a single node, found both");
        }
        if (bin != null && program != null) {
            throw new InvalidTestException("Expected either --bin FILE or --program NAME, found both");
        }
        if (bin != null) {
            return new NodeChoice.Executable(bin, Optional.ofNullable(cwd), new TreeMap<>(environment));
        }
        if (cwd != null || !environment.isEmpty()) {
            throw new InvalidTestException("Expected --bin FILE beside --cwd or --env, found no executable");
        }
        if (system != null) {
            return new NodeChoice.Services(new SystemFile(directory.resolve(system)));
        }
        return program == null ? null : new NodeChoice.Program(program);
    }
}
