package dev.glomers.bench.input;

import dev.glomers.bench.input.lookup.WorkloadLoader.UnusableWorkloadException;
import dev.glomers.bench.plan.DatedInputs;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.PlanBuilder;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.StartDate;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.NodeHost;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.checkers.text.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a user chose for a test, each of which is optional. {@link #describe} validates them and adds the
 * defaults. {@link SavedTests} also uses a draft to override a saved test.
 */
public final class TestDraft {
    /** The default clock: virtual where that works, and real otherwise. */
    public static final String AUTO_CLOCK = "auto";

    public static final String DEFAULT_WORKLOAD = "lin-kv";

    private final Map<TestOption, String> values = new EnumMap<>(TestOption.class);
    private @Nullable String workload;
    private @Nullable NodeChoice node;
    private List<String> arguments = List.of();
    private List<String> nodeIds = List.of();
    private @Nullable Long seed;
    private @Nullable SeedChoice defaultSeed;
    private @Nullable String clock;

    /** Sets a workload's name, a YAML file, or a class in a jar. Null leaves the choice open, here and below. */
    public TestDraft workload(@Nullable String nameOrFile) {
        workload = nameOrFile;
        return this;
    }

    public TestDraft node(@Nullable NodeChoice choice) {
        node = choice;
        return this;
    }

    public TestDraft arguments(List<String> ofNode) {
        arguments = List.copyOf(ofNode);
        return this;
    }

    /** Sets the ids of nodes, in addition to those that {@link TestOption#NODE_COUNT} creates. */
    public TestDraft nodeIds(List<String> ids) {
        nodeIds = List.copyOf(ids);
        return this;
    }

    /** Adds values of options. */
    public TestDraft values(Map<TestOption, String> more) {
        values.putAll(more);
        return this;
    }

    public TestDraft seed(long number) {
        return seed(Long.valueOf(number));
    }

    public TestDraft seed(@Nullable Long number) {
        seed = number;
        return this;
    }

    /** Sets the seed for a test that has no other, in place of a fresh one. */
    public TestDraft defaultSeed(long number) {
        return defaultSeed((nodes, options) -> number);
    }

    /** Chooses the seed of a test that has none. */
    public interface SeedChoice {
        /** @param options the value of each option of the test, or its default */
        long choose(int nodes, Function<TestOption, String> options);
    }

    public TestDraft defaultSeed(SeedChoice choice) {
        defaultSeed = choice;
        return this;
    }

    /** Sets {@code virtual}, {@code real} or {@link #AUTO_CLOCK}. */
    public TestDraft clock(@Nullable String name) {
        clock = name;
        return this;
    }

    /** Replaces these settings with those that the others have. Another node does not inherit these arguments. */
    TestDraft overrideWith(TestDraft others) {
        if (others.node != null || !others.arguments.isEmpty()) {
            arguments = others.arguments;
        }
        node = others.node != null ? others.node : node;
        if (others.namesNodeIds()) {
            values.remove(TestOption.NODE_COUNT);
            nodeIds = others.nodeIds;
        }
        workload = others.workload != null ? others.workload : workload;
        seed = others.seed != null ? others.seed : seed;
        defaultSeed = others.defaultSeed != null ? others.defaultSeed : defaultSeed;
        clock = others.clock != null ? others.clock : clock;
        return values(others.values);
    }

    /** Whether these settings replace the programs of a saved test. */
    boolean namesNode() {
        return node != null;
    }

    private boolean namesNodeIds() {
        return !nodeIds.isEmpty() || values.containsKey(TestOption.NODE_COUNT);
    }

    /** Like {@link #describe}, and checks that the test can run on this machine. */
    public PreparedTest toTest(Path directory) {
        return describe(directory).onThisMachine();
    }

    /**
     * Creates a new test. Without a seed, it gets a fresh one with which each fault hits a node.
     *
     * @param directory where relative paths start
     * @throws InvalidTestException if the settings are wrong or incomplete
     */
    public PreparedTest describe(Path directory) {
        validate(values);
        if (node == null) {
            throw noNode(directory);
        }
        List<String> notes = new ArrayList<>();
        NamedWorkload found = workload != null ? findWorkload(workload, directory) : defaultWorkload(node, directory);
        PlanBuilder builder = TestPlan.builder(found);
        TestPlan system = built(
                node instanceof NodeChoice.Services services
                        ? withServices(builder, services, found)
                        : builder.equalNodes(launch(node, directory, notes), ids()));
        String concurrency = values.getOrDefault(TestOption.CONCURRENCY, TestOption.CONCURRENCY.defaultValue());
        PreparedTest test = finish(system.withSeed(chooseSeed(system.nodes().size())), concurrency, values, AUTO_CLOCK)
                .withNotes(notes);
        return values.containsKey(TestOption.DATE) ? test : test.withPlan(DatedInputs.chooseDate(test.plan()));
    }

    /** Overrides a saved test with these settings. */
    PreparedTest applyTo(PreparedTest saved, Path directory) {
        TestPlan before = saved.plan();
        Map<TestOption, String> options = new EnumMap<>(TestOption.class);
        options.putAll(before.values());
        options.putAll(values);
        validate(options);
        List<String> notes = new ArrayList<>(saved.notes());
        NamedWorkload found = workload == null ? before.workload() : findWorkload(workload, directory);
        PlanChanges changes = new PlanChanges(before).workload(found);
        PlanBuilder builder;
        if (node instanceof NodeChoice.Services services) {
            builder = withServices(changes.apply(), services, found);
        } else {
            if (node != null) {
                changes.launch(launch(node, directory, notes));
            } else if (!arguments.isEmpty()) {
                changes.arguments(arguments);
            }
            if (namesNodeIds()) {
                changes.nodes(ids());
            }
            // Another node is not the one that the experiment describes and builds.
            builder = changes.apply().origin(node == null ? before.origin() : Optional.empty());
        }
        TestPlan plan = built(builder.seed(seed != null ? seed : before.seed()));
        String concurrency = values.getOrDefault(TestOption.CONCURRENCY, Integer.toString(before.concurrency()));
        String savedClock = saved.isClockAutomatic() ? AUTO_CLOCK : before.clock() == Clock.REAL ? "real" : "virtual";
        // On macOS, a test with the automatic clock moves to a container, which loads it again with its saved clock.
        boolean isForContainer = plan.clock() == Clock.VIRTUAL
                && plan.hasProcesses()
                && NodeHost.here().needsContainer();
        PreparedTest test = finish(plan, concurrency, options, isForContainer ? AUTO_CLOCK : savedClock)
                .withNotes(notes);
        return saved.scenario().map(test::withScenario).orElse(test);
    }

    private PreparedTest finish(
            TestPlan system, String concurrency, Map<TestOption, String> options, String defaultClock) {
        TestPlan plan = system.toBuilder()
                .concurrency(clients(concurrency, system.clients().nodes().size(), system.workload()))
                .options(options)
                .build();
        if (StartDate.AUTO.equals(options.get(TestOption.DATE))) {
            plan = DatedInputs.chooseDate(plan);
        }
        String note = "With --rate 0, clients make only the final reads. Write --rate 10 for ten ops a second.";
        return PreparedTest.of(plan)
                .withClock(clock != null ? clock : defaultClock)
                .withNotes(plan.rate() == 0 ? List.of(note) : List.of());
    }

    private List<String> ids() {
        return NodeIds.of(Integer.parseInt(values.getOrDefault(TestOption.NODE_COUNT, "0")), nodeIds);
    }

    private static void validate(Map<TestOption, String> values) {
        values.forEach((option, value) -> {
            if (!value.isEmpty()) {
                OptionRules.mistake(option, value).ifPresent(mistake -> OptionFlags.refuse(option, mistake));
            }
        });
        for (TestOption option : values.keySet()) {
            OptionRules.conflict(option, values).ifPresent(mistake -> OptionFlags.refuse(option, mistake));
        }
    }

    private static NamedWorkload defaultWorkload(NodeChoice node, Path directory) {
        return node instanceof NodeChoice.Services services
                ? services.file().workload()
                : findWorkload(DEFAULT_WORKLOAD, directory);
    }

    private static NamedWorkload findWorkload(String flag, Path directory) {
        try {
            return WorkloadFiles.find(flag, directory);
        } catch (UnusableWorkloadException e) {
            throw InvalidTestException.ofFlag("--workload", flag, String.valueOf(e.getMessage()));
        }
    }

    /** @param concurrency a number of clients, or a number for each node, such as {@code 2n} */
    private static int clients(String concurrency, int nodes, NamedWorkload workload) {
        int number = Integer.parseInt(concurrency.replace("n", ""));
        int clients = concurrency.endsWith("n") ? number * nodes : number;
        Optional<String> problem = WorkloadFactory.problem(workload.flag(), nodes, clients);
        if (problem.isPresent()) {
            throw new UnplayableWorkloadException("Can't run --workload " + workload.flag() + " with --concurrency "
                    + concurrency + ": " + problem.get());
        }
        return clients;
    }

    private long chooseSeed(int nodeCount) {
        if (seed != null) {
            return seed;
        }
        if (defaultSeed == null) {
            return RandomGenerator.getDefault().nextLong(Integer.MAX_VALUE);
        }
        return defaultSeed.choose(nodeCount, option -> values.getOrDefault(option, option.defaultValue()));
    }

    private PlanBuilder withServices(PlanBuilder plan, NodeChoice.Services services, NamedWorkload found) {
        SystemFile.Variant system =
                services.file().variant(arguments.stream().map(Secrets::reveal).toList(), found);
        List<Role> roles = system.roles();
        return plan.roles(roles)
                .nodeIds(
                        roles.stream().flatMap(role -> role.namedIds().stream()).toList())
                .origin(Optional.of(new Origin(services.file().path(), "", true, arguments, "", system.settings())));
    }

    private Launch launch(NodeChoice choice, Path directory, List<String> notes) {
        if (choice instanceof NodeChoice.Program program) {
            return BuiltInPrograms.launch(program.name(), arguments);
        }
        NodeChoice.Executable executable = (NodeChoice.Executable) choice;
        Optional<Path> own = executable
                .directory()
                .map(path -> directory.resolve(path).toAbsolutePath().normalize());
        Path file = own.isPresent() ? executable.file() : findExecutable(executable.file(), directory, notes);
        // Stored flags only refer to the values of the experiment.
        SortedMap<String, String> environment = new TreeMap<>(executable.environment());
        environment.replaceAll((name, value) -> StoredSecrets.revealWord(value));
        return new Launch.AsProcess(
                Path.of(StoredSecrets.revealWord(file.toString())),
                arguments.stream().map(StoredSecrets::revealWord).toList(),
                own,
                environment,
                directory.toAbsolutePath());
    }

    private static TestPlan built(PlanBuilder builder) {
        try {
            return builder.build();
        } catch (IllegalArgumentException e) {
            throw new InvalidTestException(String.valueOf(e.getMessage()));
        }
    }

    private InvalidTestException noNode(Path directory) {
        boolean isFile = !arguments.isEmpty() && Files.isRegularFile(directory.resolve(arguments.get(0)));
        return new InvalidTestException("Expected a --bin PATH_TO_BINARY to test, "
                + (isFile ? "found the file " + arguments.get(0) + " without --bin in front of it; " : "")
                + "or the --program NAME of an example node: " + BuiltInPrograms.names());
    }

    private static Path findExecutable(Path name, Path directory, List<String> notes) {
        boolean isPath = name.getNameCount() > 1 || name.isAbsolute() || Files.exists(directory.resolve(name));
        Optional<Path> inSearchPath =
                isPath ? Optional.empty() : SearchPath.ours().find(name.toString());
        if (inSearchPath.isPresent()) {
            notes.add("--bin " + name + ": there is no such file here, so the test runs " + inSearchPath.get()
                    + " from the PATH. Maelstrom does not look there: give it the whole path.");
            return inSearchPath.get();
        }
        // Don't resolve links: a launcher may find its files by the path with which it was called.
        return directory.resolve(name).toAbsolutePath().normalize();
    }

    boolean has(TestOption option) {
        return values.containsKey(option);
    }
}
