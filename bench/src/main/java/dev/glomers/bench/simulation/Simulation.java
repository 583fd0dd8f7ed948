package dev.glomers.bench.simulation;

import dev.glomers.bench.hunt.Hunt;
import dev.glomers.bench.input.PlanFlags;
import dev.glomers.bench.input.ScenarioDate;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.input.lookup.WorkloadLoader.UnusableWorkloadException;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultScopes;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.plan.DatedInputs;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.PlanBuilder;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestSettings;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.bench.sim.DiskOptions;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Machine;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Topology;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.Availability;
import dev.glomers.node.Protocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A test of a protocol or of executables in virtual time. Describe the test with the methods that return this object,
 * and then call {@link #run}, or {@link #drive} to decide the operations and faults in code.
 *
 * <p>The defaults are 3 nodes with one client each, 50 operations a second for 10 seconds, no latency, no faults, seed
 * 0, and Maelstrom's defaults for the rest. The workload {@code lin-kv} gets two clients for each node.
 *
 * <p>A simulation is mutable and not thread-safe: each setter changes it and returns it. A setter throws an {@link
 * IllegalArgumentException} for a value that the test cannot use exactly as given. Durations are never rounded, so
 * a time limit of 1.9 s is refused. Setters accept the same values as the test options in {@code glomers help options}.
 */
public final class Simulation {
    private static final int DEFAULT_NODES = 3;
    private static final double DEFAULT_RATE = 50;
    private static final long DEFAULT_SECONDS = 10;

    /** Everything but the number of clients, which can depend on settings that come later. */
    private TestPlan plan;
    /** The number of clients for a number of nodes that serve clients. */
    private IntUnaryOperator clients = this::defaultClients;

    private Hunt hunt = Hunt.SEEDS;
    private Optional<Scenario> scenario = Optional.empty();

    private Simulation(TestPlan plan) {
        this.plan = plan;
    }

    private static Simulation ofRoles(NamedWorkload workload, List<Role> roles) {
        TestSettings settings = TestSettings.DEFAULT.withRate(DEFAULT_RATE).withTimeLimitSeconds(DEFAULT_SECONDS);
        return new Simulation(DatedInputs.chooseDate(
                TestPlan.builder(workload).roles(roles).settings(settings).build()));
    }

    private static Simulation ofEqualNodes(NamedWorkload workload, Launch launch) {
        return ofRoles(
                workload, List.of(Role.serving(Role.DEFAULT_NAME, DEFAULT_NODES, launch, Readiness.of(workload))));
    }

    /**
     * A simulation of this workload.
     *
     * @param workload a name, or a YAML file with a workload of your own
     * @param protocol creates a node's protocol; called once for each node, and again for each restart
     * @throws IllegalArgumentException if there is no such workload
     */
    public static Simulation of(String workload, Supplier<Protocol> protocol) {
        return ofEqualNodes(found(workload), new Launch.InThisJvm(List.of(), protocol));
    }

    /**
     * A simulation of your own workload.
     *
     * @param workload creates it from the options of a test
     * @param protocol creates a node's protocol; called once for each node, and again for each restart
     */
    public static Simulation of(Function<WorkloadOptions, Workload> workload, Supplier<Protocol> protocol) {
        return ofEqualNodes(
                new NamedWorkload("own", "own", Optional.empty(), workload), new Launch.InThisJvm(List.of(), protocol));
    }

    private static NamedWorkload found(String workload) {
        try {
            return WorkloadLoader.find(workload, Path.of(""));
        } catch (UnusableWorkloadException e) {
            throw new IllegalArgumentException("Can't use the workload \"" + workload + "\": " + e.getMessage(), e);
        }
    }

    /**
     * A simulation of this workload, whose nodes are processes in any language. If virtual time is not available on
     * this machine, running it throws an IllegalStateException, unless you choose the {@link #realClock}.
     *
     * @param workload a name, or a YAML file with a workload of your own
     * @param executable runs a node
     * @throws IllegalArgumentException if there is no such workload
     */
    public static Simulation of(String workload, Path executable, String... arguments) {
        Path program = executable.toAbsolutePath().normalize();
        return ofEqualNodes(found(workload), Launch.process(program, List.of(arguments)));
    }

    /**
     * A simulation of a system with several kinds of nodes, such as applications and their database. The roles start in
     * this order, and their nodes are called n0, n1 and so on in this order. Clients talk only to the serving roles, but
     * faults hit all nodes. Prefer {@link SimulatedService}, which can describe the same systems and more.
     *
     * <pre>{@code
     * Duration timeout = Duration.ofSeconds(30);
     * Launch db = Launch.process(Path.of("db.py"), List.of());
     * Launch app = Launch.process(Path.of("app.py"), List.of()).withVariable("DATABASE", "db:5432");
     * Role database = Role.backing("db", 1, db, new Readiness.OpenPort(5432, timeout));
     * Role application = Role.serving("app", 2, app, new Readiness.HttpRequest(8080, "GET /healthz", timeout));
     * Simulation.of("store.yaml", database, application).nemesis(Fault.KILL).run().assertValid();
     * }</pre>
     *
     * @param workload a name, or a YAML file with a workload of your own
     * @throws IllegalArgumentException if there is no such workload, or the roles do not fit it
     */
    public static Simulation of(String workload, Role role, Role... moreRoles) {
        List<Role> roles = new ArrayList<>(List.of(role));
        roles.addAll(List.of(moreRoles));
        return ofRoles(found(workload), roles);
    }

    /**
     * A simulation of a system of services, such as an application and its database. The nodes are named after their
     * services.
     *
     * @param workload a name, or a YAML file with a workload of your own
     * @throws IllegalArgumentException if there is no such workload, or the services have mistakes
     */
    public static Simulation of(String workload, SimulatedService service, SimulatedService... moreServices) {
        return ofServices(found(workload), service, moreServices);
    }

    /**
     * A simulation of a system of services, with a workload that is written in the test.
     *
     * @throws IllegalArgumentException if the services have mistakes
     */
    public static Simulation of(InlineWorkload workload, SimulatedService service, SimulatedService... moreServices) {
        return ofServices(workload.named(), service, moreServices);
    }

    /**
     * A simulation of the services of Compose files.
     *
     * @param workload a name, or a YAML file with a workload of your own
     * @throws IllegalArgumentException if there is no such workload, or the project has mistakes
     */
    public static Simulation of(String workload, ComposeProject project) {
        NamedWorkload named = found(workload);
        return ofNamedNodes(named, ServiceTree.roles(project, named));
    }

    /**
     * A simulation of the services of Compose files, with a workload that is written in the test.
     *
     * @throws IllegalArgumentException if the project has mistakes
     */
    public static Simulation of(InlineWorkload workload, ComposeProject project) {
        return ofNamedNodes(workload.named(), ServiceTree.roles(project, workload.named()));
    }

    private static Simulation ofServices(NamedWorkload workload, SimulatedService first, SimulatedService[] others) {
        List<SimulatedService> services =
                Stream.concat(Stream.of(first), Stream.of(others)).toList();
        return ofNamedNodes(workload, ServiceTree.roles(services, workload));
    }

    private static Simulation ofNamedNodes(NamedWorkload workload, List<Role> roles) {
        List<String> ids =
                roles.stream().flatMap(role -> role.namedIds().stream()).toList();
        return new Simulation(
                ofRoles(workload, roles).plan.toBuilder().nodeIds(ids).build());
    }

    /** A simulation that starts with everything in this plan, such as that of an earlier {@link Outcome}. */
    public static Simulation of(TestPlan plan) {
        return new Simulation(plan).clients(plan.concurrency());
    }

    /**
     * Sets the protocol's name as a built-in program, followed by its arguments. Then a failure shows the
     * command that replays it. Has no effect on an executable.
     */
    public Simulation command(List<String> nameAndArguments) {
        Role role = onlyRole("command");
        if (role.launch() instanceof Launch.InThisJvm program) {
            Launch named = new Launch.InThisJvm(nameAndArguments, program.protocols());
            plan = plan.toBuilder()
                    .roles(List.of(role.withLaunch(named)))
                    .nodeIds(plan.nodes())
                    .build();
        }
        return this;
    }

    /**
     * Sets the number of nodes. Their ids are n0, n1, and so on, unless they are named after a service.
     *
     * @throws IllegalStateException if the test has several roles, each of which has its own count
     */
    public Simulation nodes(int count) {
        Role role = onlyRole("nodes").withCount(positive("nodes", count));
        PlanBuilder changed = plan.toBuilder().roles(List.of(role));
        plan = (plan.hasNamedIds() ? changed.nodeIds(role.namedIds()) : changed).build();
        return this;
    }

    private Role onlyRole(String method) {
        if (plan.nodeRoles().size() > 1) {
            throw new IllegalStateException(method
                    + " applies to a test with one service. With several, set this in each Role or SimulatedService.");
        }
        return plan.nodeRoles().get(0);
    }

    /** Sets the number of clients for each node that serves clients. */
    public Simulation clientsPerNode(int count) {
        positive("clients", count);
        clients = nodeCount -> Math.multiplyExact(count, nodeCount);
        return this;
    }

    /** Sets the total number of clients. They are assigned in turn to the nodes that serve clients. */
    public Simulation clients(int count) {
        positive("clients", count);
        clients = nodeCount -> count;
        return this;
    }

    /** Sets the operations per second of all clients together. */
    public Simulation rate(double hz) {
        return set("rate", TestOption.RATE, hz);
    }

    /** Sets how long clients invoke operations, in virtual time. The limit must be a whole number of seconds. */
    public Simulation timeLimit(Duration limit) {
        return set("timeLimit", TestOption.TIME_LIMIT, Durations.seconds(limit).toPlainString());
    }

    /**
     * Sets a constant latency between nodes. As in Maelstrom, it must be a whole number of milliseconds. The rules of a
     * {@linkplain #scenario(Scenario) scenario} can set finer delays, such as {@code n* -> n* 0.9ms}.
     */
    public Simulation latency(Duration constant) {
        require("latency", TestOption.LATENCY, Durations.millis(constant).toPlainString());
        return latency(new Latency(Latency.Distribution.CONSTANT, constant.toMillis()));
    }

    /** Sets a random latency between nodes, drawn for each message. */
    public Simulation latency(Latency drawn) {
        return set("latency", TestOption.LATENCY, drawn.meanMillis())
                .set("latency", TestOption.LATENCY_DIST, drawn.distribution().label())
                .set("latency", TestOption.OVERTAKING, drawn.overtakes());
    }

    /** Lets seq-kv and lww-kv give the oldest answers that they may. See docs/node-protocol.md. */
    public Simulation staleReads() {
        return set("staleReads", TestOption.STALE_READS, true);
    }

    /** Lets nodes receive TCP data in other pieces than it was sent in. See docs/machine.md. */
    public Simulation splitTcp() {
        return set("splitTcp", TestOption.SPLIT_TCP, true);
    }

    /** Sets the date, to the second, at which the wall clocks of processes begin. See docs/machine.md. */
    public Simulation date(Instant start) {
        return set("date", TestOption.DATE, start.minusNanos(start.getNano()));
    }

    /** Gives JVMs and Python no settings that make their starts cheaper. See docs/machine.md. */
    public Simulation plainRuntimes() {
        return set("plainRuntimes", TestOption.PLAIN_RUNTIMES, true);
    }

    /** Preempts the threads of nodes that are processes, to find races. See docs/hunt.md. */
    public Simulation preempt() {
        return set("preempt", TestOption.PREEMPT, true);
    }

    /** Sets the delays of the nodes, and the errors of their clocks. */
    public Simulation machine(Machine runsOn) {
        return set("machine", TestOption.JITTER, runsOn.jitterMillis())
                .set("machine", TestOption.STALL, runsOn.stallMillis())
                .set("machine", TestOption.STALL_INTERVAL, runsOn.stallIntervalSeconds())
                .set("machine", TestOption.CLOCK_DRIFT, runsOn.clockDriftPpm());
    }

    /** Sets whether nodes that are processes can reach programs outside the test. See docs/machine.md. */
    public Simulation network(NetworkMode mode) {
        return set("network", TestOption.NETWORK, mode.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Runs the nodes that are processes as another user, for a server that refuses to run as root. For the nodes of one
     * role, use {@link Launch.AsProcess#withUser}.
     *
     * @param userAndGroup a name or a number, optionally with a group: {@code postgres}, {@code 1000:1000}
     */
    public Simulation user(String userAndGroup) {
        return set("user", TestOption.USER, userAndGroup);
    }

    /**
     * Sets the time within which a node must answer {@code init}, or a server must become ready, in whole seconds. By
     * default, {@code init} has 10 seconds, and a server has the time of its readiness check.
     */
    public Simulation startupTimeout(Duration timeout) {
        return set(
                "startupTimeout",
                TestOption.STARTUP_TIMEOUT,
                Durations.seconds(timeout).toPlainString());
    }

    /**
     * Sets the CPU time that a process may use while no virtual time passes, in whole seconds. A node that computes
     * for longer counts as stuck in a loop. The default is a minute, or the node's startup timeout if that is longer.
     */
    public Simulation computeLimit(Duration cpuTime) {
        return set(
                "computeLimit",
                TestOption.COMPUTE_LIMIT,
                Durations.seconds(cpuTime).toPlainString());
    }

    /** Sets the kinds of faults that strike at random times. */
    public Simulation nemesis(Fault fault, Fault... moreFaults) {
        List<Fault> faults = new ArrayList<>(List.of(fault));
        faults.addAll(List.of(moreFaults));
        plan = plan.withFaults(plan.faults().withKinds(faults));
        return this;
    }

    /** Sets the kinds of random faults by their names on the command line. Without names, there are no faults. */
    public Simulation nemesis(String... faults) {
        return set("nemesis", TestOption.NEMESIS, String.join(",", faults));
    }

    /**
     * Adds a kind of random fault that strikes only the nodes of these services or roles. Calls add up, but a later call
     * of {@code nemesis} replaces the kinds of faults.
     */
    public Simulation nemesisOn(Fault fault, String service, String... moreServices) {
        for (String name :
                Stream.concat(Stream.of(service), Stream.of(moreServices)).toList()) {
            plan = ScopedFaults.add(plan, fault, new FaultScopes.Scope(name, Optional.empty()));
        }
        return this;
    }

    /**
     * Adds resets or partitions that strike only the link between some nodes of a service and those of a peer. Calls
     * add up, as those of {@link #nemesisOn} do.
     */
    public Simulation nemesisBetween(Fault fault, String service, String peer) {
        plan = ScopedFaults.add(plan, fault, new FaultScopes.Scope(service, Optional.of(peer)));
        return this;
    }

    /** Sets the mean time between the beginning and the end of a fault, and until it begins again. At least 1 ms. */
    public Simulation nemesisInterval(Duration mean) {
        return set(
                "nemesisInterval",
                TestOption.NEMESIS_INTERVAL,
                Durations.seconds(mean).toPlainString());
    }

    /** Sets how long clients run before the first fault. This time counts toward the time limit. */
    public Simulation nemesisWarmup(Duration time) {
        return set(
                "nemesisWarmup",
                TestOption.NEMESIS_WARMUP,
                Durations.seconds(time).toPlainString());
    }

    /** Sets whether faults strike at random times, or when nodes send messages. */
    public Simulation nemesisTiming(FaultTiming timing) {
        return set("nemesisTiming", TestOption.NEMESIS_TIMING, timing.label());
    }

    /** Sets the text that a node logs when it becomes the leader, at which {@link FaultTiming#EPISODES} then aims. */
    public Simulation leaderLog(String text) {
        return set("leaderLog", TestOption.LEADER_LOG, text);
    }

    /** Sets what a power failure may do to the files of processes. See docs/machine.md. */
    public Simulation fileSystem(DiskOptions.FileSystem model) {
        return set("fileSystem", TestOption.FILE_SYSTEM, model.name().toLowerCase(Locale.ROOT));
    }

    /** Sets how much longer than the usual 1 to 3 ms each sync of a process takes. */
    public Simulation syncDelay(Duration delay) {
        return set("syncDelay", TestOption.SYNC_DELAY, Durations.millis(delay).toPlainString());
    }

    /** Sets the nodes whose files the faults {@code bit-flip} and {@code truncation} may corrupt. */
    public Simulation corruptNodes(DiskOptions.CorruptNodes nodes) {
        return set("corruptNodes", TestOption.CORRUPT_NODES, nodes.name().toLowerCase(Locale.ROOT));
    }

    /** Sets the neighbours that the workload broadcast suggests to each node. */
    public Simulation topology(Topology shape) {
        return set("topology", TestOption.TOPOLOGY, shape.label());
    }

    /** Sets how many keys are used at the same time. */
    public Simulation keyCount(int count) {
        return set("keyCount", TestOption.KEY_COUNT, count);
    }

    /** Sets the highest number of reads and writes in a transaction. */
    public Simulation maxTxnLength(int length) {
        return set("maxTxnLength", TestOption.MAX_TXN_LENGTH, length);
    }

    /** Sets the number of writes after which the workload moves on to a new key. */
    public Simulation maxWritesPerKey(int writes) {
        return set("maxWritesPerKey", TestOption.MAX_WRITES_PER_KEY, writes);
    }

    /** Sets the consistency models that transactions must satisfy, by Elle's names. */
    public Simulation consistencyModels(String... models) {
        return set("consistencyModels", TestOption.CONSISTENCY_MODELS, String.join(",", models));
    }

    /** Makes the checkers also report errors that Jepsen's checkers miss. This is the default. */
    public Simulation strict() {
        return strict(true);
    }

    /** Turns the strict checks on or off. Without them, a workload of Maelstrom gets Maelstrom's verdict. */
    public Simulation strict(boolean isOn) {
        return set("strict", TestOption.STRICT, isOn);
    }

    /** Lets the clients of kafka begin to poll a key at its committed offset. Maelstrom's clients begin at 0. */
    public Simulation pollFromCommitted() {
        return set("pollFromCommitted", TestOption.POLL_FROM_COMMITTED, true);
    }

    /** Sets the fraction of operations that must succeed. */
    public Simulation availability(Availability expected) {
        Object value = expected instanceof Availability.AtLeast least
                ? least.fraction()
                : expected instanceof Availability.Total ? "total" : "";
        return set("availability", TestOption.AVAILABILITY, value);
    }

    /** Sets the seed of all random decisions. In virtual time, the same seed gives the same history. */
    public Simulation seed(long number) {
        plan = plan.withSeed(number);
        return this;
    }

    /**
     * Runs the test on the wall clock, for executables on a machine without virtual time. The test then takes as long
     * as its time limit, and its seed does not reproduce it.
     */
    public Simulation realClock() {
        plan = plan.onRealClock();
        return this;
    }

    /** Lets a hunt choose the options for each seed. They may differ from those that are set here. */
    public Simulation hunt(Hunt way) {
        hunt = way;
        return this;
    }

    /**
     * Replays the operations and faults of a file, which docs/faults.md describes. Also uses the file's seed, if it
     * has one, until another one is set. The file's {@code test} line is ignored, so set the nodes, the clients and the
     * other options yourself.
     *
     * @throws ScenarioException if the file is not a scenario
     * @throws UncheckedIOException if the file can't be read
     */
    public Simulation scenario(Path file) {
        try {
            return scenario(Scenario.read(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replays these operations and faults. Also uses the scenario's seed and date, if it has them. */
    public Simulation scenario(Scenario decided) {
        scenario = Optional.of(decided);
        plan = ScenarioDate.applyTo(plan, decided);
        return seed(decided.seed().orElse(plan.seed()));
    }

    /**
     * Runs the test and checks its history. If a fault that you asked for happens to hit no node, the outcome is
     * unknown. Under {@code @Seeds} and {@link #runSeeds}, such a seed passes with a warning.
     *
     * @throws IllegalStateException if the nodes are processes, and virtual time is not available on this machine
     */
    public Outcome run() {
        return new RunOrigin(planOfSeed(), scenario).run();
    }

    /**
     * Runs the test with every seed from 1 to {@code count}. Each run starts when the stream needs its outcome. As in
     * a hunt, a seed whose fault happens to hit no node passes with a warning.
     */
    public Stream<Outcome> runSeeds(int count) {
        TestPlan usual = checkedPlan();
        return LongStream.rangeClosed(1, positive("seeds", count)).mapToObj(each -> {
            SeedSeries series = new SeedSeries();
            try (series) {
                return new RunOrigin(hunt.play(usual, each), scenario).run();
            }
        });
    }

    /**
     * Starts the nodes, and lets a script invoke the operations and inject the faults. When the script returns, this
     * waits for the operations in flight, stops the nodes, and checks the history. The time limit does not apply.
     *
     * <p>The script runs in the calling thread. If it throws, this method throws the same exception, with a description
     * of the run as a suppressed exception. If a node crashes before the script can begin, the outcome says so.
     *
     * <p>With nodes that are processes, the script may be stopped and run again from the beginning, on new nodes. That
     * happens when the test first needs a network namespace or a simulated disk. So keep its state in local variables.
     *
     * <p>To lose, delay or duplicate particular messages, also set a {@linkplain #scenario(Path) scenario} that has only
     * rules for messages. The outcome can be shrunk and replayed without the script.
     *
     * @throws IllegalStateException if the simulation has a nemesis, a scenario with events, or no virtual time
     */
    public Outcome drive(Consumer<RunningSimulation> script) {
        return new ScriptedRun(planOfSeed(), scenario, script).run();
    }

    /** Runs the test, and returns all random decisions as a scenario, which gives the same history. */
    public Scenario decided() {
        TestPlan test = planOfSeed();
        List<String> flags =
                PlanFlags.forScenario(test, Path.of("").toAbsolutePath()).orElse(List.of());
        return Recording.scenarioOf(test, scenario).withFlags(flags);
    }

    /** Runs the test, and draws its messages over time, with the anomalies marked. See docs/hunt.md. */
    public Spacetime picture() {
        return Recording.draw(planOfSeed(), scenario);
    }

    private TestPlan planOfSeed() {
        return hunt.play(checkedPlan(), plan.seed());
    }

    /** The complete plan, before a hunt changes it. */
    private TestPlan checkedPlan() {
        int servingNodes = plan.clients().nodes().size();
        int clientCount = clients.applyAsInt(servingNodes);
        Optional<String> problem = WorkloadFactory.problem(plan.workload().name(), servingNodes, clientCount);
        if (problem.isPresent()) {
            throw new IllegalArgumentException(problem.get());
        }
        if (plan.clock() == TestPlan.Clock.VIRTUAL && plan.hasProcesses()) {
            requireVirtualTime();
        }
        return plan.withConcurrency(clientCount);
    }

    private static void requireVirtualTime() {
        Optional<String> problem = TracerProgram.ourProblem();
        if (problem.isPresent()) {
            throw new IllegalStateException("Virtual time is not available for executables here: " + problem.get()
                    + ".\nThe library uses the tracer of the glomers command on the PATH. To run the test on the wall"
                    + " clock instead, where a seed does not reproduce it, call realClock().");
        }
    }

    /** One client for each node, or two if the workload needs them, as lin-kv does. */
    private int defaultClients(int servingNodes) {
        boolean isOneEnough = WorkloadFactory.problem(plan.workload().name(), servingNodes, servingNodes)
                .isEmpty();
        return isOneEnough ? servingNodes : 2 * servingNodes;
    }

    private Simulation set(String method, TestOption option, Object value) {
        require(method, option, value.toString());
        plan = plan.with(option, value);
        return this;
    }

    /** Accepts the same values as the command line, so that a command can reproduce every simulation. */
    private static void require(String method, TestOption option, String value) {
        Optional<TestOption.Mistake> mistake = OptionRules.mistake(option, value);
        if (mistake.isEmpty() || value.equals(option.defaultValue())) {
            return;
        }
        String found = mistake.get().found();
        String fix = mistake.get().fix();
        throw new IllegalArgumentException(
                fix.isEmpty()
                        ? method + " expects " + mistake.get().expected() + ", but found " + found + "."
                        : method + " does not accept \"" + found + "\": " + fix);
    }

    private static int positive(String of, int count) {
        if (count <= 0) {
            throw new IllegalArgumentException("expected one or more " + of + ", found " + count);
        }
        return count;
    }
}
