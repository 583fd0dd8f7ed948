package dev.glomers.bench.replay;

import dev.glomers.bench.definition.WorkloadLoader.UnusableWorkloadException;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.PlanBuilder;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.os.UserAccount;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.process.tracer.LinuxContainer;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Workloads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a user chose for a test, each of which is optional. {@link #toTest} validates them and adds the
 * defaults. {@link SavedTests} also uses a draft to override a saved test.
 */
public final class TestDraft {
    /** The default clock: virtual where that works, and real otherwise. */
    public static final String AUTO_CLOCK = "auto";

    public static final String DEFAULT_WORKLOAD = "lin-kv";

    private final Map<TestOption, String> values = new EnumMap<>(TestOption.class);
    private @Nullable String workload;
    private @Nullable Launch launch;
    private @Nullable Path executable;
    private @Nullable String program;
    private List<String> arguments = List.of();
    private List<String> nodeIds = List.of();
    private @Nullable Long seed;
    private @Nullable Long defaultSeed;
    private @Nullable String clock;

    /** Sets a workload's name, a YAML file, or a class in a jar. Null leaves the choice open, here and below. */
    public TestDraft workload(@Nullable String nameOrFile) {
        workload = nameOrFile;
        return this;
    }

    /** Sets how nodes start, in place of {@link #executable} or {@link #program} and their {@link #arguments}. */
    public TestDraft launch(@Nullable Launch how) {
        launch = how;
        return this;
    }

    /** Sets the file that runs a node. A plain name is also looked up in the PATH. */
    public TestDraft executable(@Nullable Path file) {
        executable = file;
        return this;
    }

    /** Sets the name of one of the {@link BuiltInPrograms}. */
    public TestDraft program(@Nullable String name) {
        program = name;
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
        defaultSeed = number;
        return this;
    }

    /** Sets {@code virtual}, {@code real} or {@link #AUTO_CLOCK}. */
    public TestDraft clock(@Nullable String name) {
        clock = name;
        return this;
    }

    private boolean namesNode() {
        return launch != null || executable != null || program != null;
    }

    /** Replaces these settings with those that the others have. Another node does not inherit these arguments. */
    TestDraft overrideWith(TestDraft others) {
        if (others.namesNode()) {
            launch(others.launch).executable(others.executable).program(others.program);
        }
        if (others.namesNode() || !others.arguments.isEmpty()) {
            arguments = others.arguments;
        }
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

    private boolean namesNodeIds() {
        return !nodeIds.isEmpty() || values.containsKey(TestOption.NODE_COUNT);
    }

    /**
     * Creates a new test. Without a seed, it gets a fresh one with which each fault hits a node.
     *
     * @param directory where relative paths start
     * @throws InvalidTestException if the settings are wrong or incomplete
     */
    public PreparedTest toTest(Path directory) {
        validate(values);
        List<String> notes = new ArrayList<>();
        Launch how = chooseLaunch(directory, notes);
        List<String> ids = ids();
        NamedWorkload found = findWorkload(workload != null ? workload : DEFAULT_WORKLOAD, directory);
        PlanBuilder builder = TestPlan.builder(found).equalNodes(how, ids);
        if (how instanceof Launch.AsProcess file && SystemFile.isOne(file.program())) {
            List<Role> roles = SystemFile.roles(file.program(), file.arguments(), found);
            builder.roles(roles)
                    .nodeIds(roles.stream()
                            .flatMap(role -> role.namedIds().stream())
                            .toList());
        }
        TestPlan system = built(builder);
        String concurrency = values.getOrDefault(TestOption.CONCURRENCY, TestOption.CONCURRENCY.defaultValue());
        int clients = clients(concurrency, system.clients().nodes().size(), found);
        String wantedClock = clock != null ? clock : AUTO_CLOCK;
        TestPlan plan = builder.concurrency(clients)
                .options(values)
                .seed(chooseSeed(system.nodes().size()))
                .clock(chooseClock(wantedClock, how instanceof Launch.AsProcess))
                .build();
        return validated(plan, wantedClock.equals(AUTO_CLOCK)).withNotes(notes);
    }

    private static TestPlan built(PlanBuilder builder) {
        try {
            return builder.build();
        } catch (IllegalArgumentException e) {
            throw new InvalidTestException(String.valueOf(e.getMessage()));
        }
    }

    /** Overrides a saved test with these settings, and checks that the result can run on this machine. */
    PreparedTest applyTo(PreparedTest saved, Path directory) {
        TestPlan before = saved.plan();
        Map<TestOption, String> options = new EnumMap<>(TestOption.class);
        options.putAll(before.values());
        options.putAll(values);
        validate(options);
        List<String> notes = new ArrayList<>(saved.notes());
        NamedWorkload chosenWorkload = workload == null ? before.workload() : findWorkload(workload, directory);
        PlanChanges changes = new PlanChanges(before).workload(chosenWorkload);
        if (namesNode()) {
            changes.launch(chooseLaunch(directory, notes));
        } else if (!arguments.isEmpty()) {
            changes.arguments(arguments);
        }
        if (namesNodeIds()) {
            changes.nodes(ids());
        }
        TestPlan plan = changes.apply();
        String concurrency = values.getOrDefault(TestOption.CONCURRENCY, Integer.toString(before.concurrency()));
        String savedClock = saved.isClockAutomatic() ? AUTO_CLOCK : before.clock() == Clock.REAL ? "real" : "virtual";
        // On macOS, a test with the automatic clock moves to a container, which loads it again with its saved clock.
        boolean isForContainer = plan.clock() == Clock.VIRTUAL && plan.hasProcesses() && LinuxContainer.isNeeded();
        String wantedClock = clock != null ? clock : isForContainer ? AUTO_CLOCK : savedClock;
        plan = plan.toBuilder()
                .concurrency(clients(concurrency, plan.clients().nodes().size(), chosenWorkload))
                .options(options)
                .seed(seed != null ? seed : before.seed())
                .clock(chooseClock(wantedClock, plan.hasProcesses()))
                .build();
        PreparedTest test = validated(plan, wantedClock.equals(AUTO_CLOCK)).withNotes(notes);
        return saved.scenario().map(test::withScenario).orElse(test);
    }

    private List<String> ids() {
        return NodeIds.of(Integer.parseInt(values.getOrDefault(TestOption.NODE_COUNT, "0")), nodeIds);
    }

    private static void validate(Map<TestOption, String> values) {
        values.forEach((option, value) -> {
            if (!value.isEmpty()) {
                option.mistake(value).ifPresent(mistake -> refuse(option, mistake));
            }
        });
        for (TestOption option : values.keySet()) {
            option.conflict(values).ifPresent(mistake -> refuse(option, mistake));
        }
    }

    private static void refuse(TestOption option, TestOption.Mistake mistake) {
        throw InvalidTestException.ofFlag("--" + option.label(), mistake.found(), mistake.expected(), mistake.fix());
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
        Optional<String> problem = Workloads.problem(workload.flag(), nodes, clients);
        if (problem.isPresent()) {
            throw new UnplayableWorkloadException("Can't run --workload " + workload.flag() + " with --concurrency "
                    + concurrency + ": " + problem.get());
        }
        return clients;
    }

    private static PreparedTest validated(TestPlan plan, boolean isClockAutomatic) {
        for (TestOption option : List.of(TestOption.JITTER, TestOption.STALL, TestOption.CLOCK_DRIFT)) {
            if (plan.clock() == Clock.REAL && plan.values().containsKey(option)) {
                throw InvalidTestException.ofFlag(
                        "--" + option.label(),
                        plan.value(option),
                        "needs virtual time: on the real clock, nodes are as late as the machine is");
            }
        }
        if (plan.values().containsKey(TestOption.SYNC_DELAY) && (plan.clock() == Clock.REAL || !plan.hasProcesses())) {
            throw InvalidTestException.ofFlag(
                    "--sync-delay",
                    plan.value(TestOption.SYNC_DELAY),
                    "needs nodes that are processes in virtual time: only these have a simulated disk");
        }
        if (plan.lacksRequiredIsolation()) {
            throw InvalidTestException.ofFlag(
                    "--network", "isolated", "needs virtual time: on the real clock, nodes use this machine's network");
        }
        for (Role role : plan.nodeRoles()) {
            // The user of an image is not one of this machine.
            if (role.launch() instanceof Launch.AsProcess process
                    && process.container().isEmpty()) {
                plan.userOf(role).ifPresent(user -> validateUser(user, plan.clock()));
            }
        }
        String note = "With --rate 0, clients make only the final reads. Write --rate 10 for ten ops a second.";
        List<String> notes = plan.rate() == 0 ? List.of(note) : List.of();
        return new PreparedTest(plan, Optional.empty(), Optional.empty(), isClockAutomatic, notes);
    }

    private static void validateUser(String user, Clock clock) {
        if (clock == Clock.REAL) {
            throw InvalidTestException.ofFlag(
                    "--user", user, "needs virtual time: on the real clock, nodes run as the current user");
        }
        try {
            UserAccount.find(user);
        } catch (UserAccount.UnknownException e) {
            throw InvalidTestException.ofFlag("--user", user, String.valueOf(e.getMessage()));
        }
    }

    private long chooseSeed(int nodeCount) {
        if (seed != null) {
            return seed;
        }
        if (defaultSeed != null) {
            return defaultSeed;
        }
        RandomGenerator random = RandomGenerator.getDefault();
        return FaultSeeds.first(
                        nodeCount,
                        option -> values.getOrDefault(option, option.defaultValue()),
                        LongStream.generate(() -> random.nextLong(Integer.MAX_VALUE)))
                .orElseGet(() -> random.nextLong(Integer.MAX_VALUE));
    }

    private Launch chooseLaunch(Path directory, List<String> notes) {
        if (launch != null) {
            return launch;
        }
        if (executable != null && program != null) {
            throw new InvalidTestException("Expected either --bin FILE or --program NAME, found both");
        }
        if (executable != null) {
            Path file = findExecutable(executable, directory, notes);
            return Launch.process(file, arguments).withNamedIn(directory.toAbsolutePath());
        }
        if (program != null) {
            return BuiltInPrograms.launch(program, arguments);
        }
        boolean isFile = !arguments.isEmpty() && Files.isRegularFile(directory.resolve(arguments.get(0)));
        throw new InvalidTestException("Expected a --bin PATH_TO_BINARY to test, "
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

    private static Clock chooseClock(String wanted, boolean hasProcesses) {
        if (wanted.equals("real")) {
            return Clock.REAL;
        }
        if (!wanted.equals(AUTO_CLOCK) && !wanted.equals("virtual")) {
            throw InvalidTestException.ofFlag("--clock", wanted, "Must be virtual, real or auto");
        }
        if (wanted.equals("virtual") && LinuxContainer.isNeeded()) {
            // The command moves to a container before the test starts.
            return Clock.VIRTUAL;
        }
        Optional<String> problem = hasProcesses ? TracerProgram.ourProblem() : Optional.empty();
        if (problem.isEmpty()) {
            return Clock.VIRTUAL;
        }
        if (wanted.equals(AUTO_CLOCK)) {
            return Clock.REAL;
        }
        throw InvalidTestException.ofFlag("--clock", wanted, problem.get());
    }
}
