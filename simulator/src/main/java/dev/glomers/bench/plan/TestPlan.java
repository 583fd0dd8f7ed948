package dev.glomers.bench.plan;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.FaultScopes;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.nemesis.Victims;
import dev.glomers.bench.sim.FaultModel;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Machine;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.Availability;
import dev.glomers.checkers.history.ClientAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The complete description of one test. In virtual time, the same plan gives the same history. Create a plan with
 * {@link #builder}:
 *
 * <pre>{@code
 * TestPlan.builder(workload)
 *         .role(Role.backing("db", 1, database, new Readiness.OpenPort(5432, timeout)))
 *         .role(Role.serving("app", 2, application, new Readiness.HttpRequest(8080, "GET /healthz", timeout)))
 *         .faults(FaultPlan.of(Fault.KILL, Fault.PARTITION))
 *         .seed(1)
 *         .build();
 * }</pre>
 *
 * @param roles the parts of the system under test, in the order in which they start. Mocks run from the beginning
 * @param nodes the ids of all nodes, in the order of their roles. Mocks are not nodes
 * @param concurrency the number of clients. If the workload is a program, it is always the number of its nodes
 * @param origin empty if the plan was not made from an experiment
 */
public record TestPlan(
        List<Role> roles,
        List<String> nodes,
        NamedWorkload workload,
        int concurrency,
        FaultPlan faults,
        TestSettings settings,
        long seed,
        Clock clock,
        Optional<Origin> origin) {
    /** How long a node may take to answer {@code init} on Maelstrom. */
    public static final Duration MAELSTROM_INIT_TIMEOUT = Duration.ofSeconds(10);

    /** This is several times the CPU time in which large servers on the JVM start. */
    private static final long DEFAULT_COMPUTE_SECONDS = 60;

    /** Pictures have this many lanes for the concurrent operations of a client program. */
    private static final int LANES_PER_PROGRAM = 8;

    public enum Clock {
        /** A virtual clock, which jumps to the next event. */
        VIRTUAL,
        REAL
    }

    public TestPlan {
        roles = List.copyOf(roles);
        nodes = List.copyOf(nodes);
        RoleRules.check(roles, nodes, workload);
        if (workload.sendsPairs()) {
            concurrency = Math.max(2, concurrency);
        }
        if (workload.clientProgram().isPresent()) {
            concurrency = roles.stream()
                    .filter(Role::servesClients)
                    .mapToInt(Role::count)
                    .sum();
        }
    }

    public static PlanBuilder builder(NamedWorkload workload) {
        return new PlanBuilder(workload);
    }

    /** A builder that starts with everything in this plan. */
    public PlanBuilder toBuilder() {
        return builder(workload)
                .roles(roles)
                .nodeIds(nodes)
                .concurrency(concurrency)
                .faults(faults)
                .settings(settings)
                .seed(seed)
                .clock(clock)
                .origin(origin);
    }

    /** Returns this plan with another value of an option. The node count and the concurrency cannot be set this way. */
    public TestPlan with(TestOption option, Object value) {
        return with(Map.of(option, value.toString()));
    }

    /** The same for several options. */
    public TestPlan with(Map<TestOption, String> options) {
        Map<TestOption, String> changed = new EnumMap<>(TestOption.class);
        changed.putAll(values());
        changed.putAll(options);
        return toBuilder().options(changed).build();
    }

    public TestPlan withFaults(FaultPlan other) {
        return toBuilder().faults(other).build();
    }

    public TestPlan withSeed(long other) {
        return toBuilder().seed(other).build();
    }

    public TestPlan onRealClock() {
        return toBuilder().clock(Clock.REAL).build();
    }

    /**
     * Returns this plan with only some of its nodes. They take over the first ids, in order: if n0 and n2 are kept, n2
     * becomes n1. Ids that are named after their roles stay within them.
     *
     * @param kept in the order of {@link #nodes}, with at least one node of each role
     */
    public TestPlan withOnlyNodes(List<String> kept) {
        List<Role> smaller = new ArrayList<>();
        for (Role role : roles) {
            int count = (int) nodesOf(role).stream().filter(kept::contains).count();
            smaller.add(role.isMock() ? role : role.withCount(count));
        }
        return toBuilder()
                .roles(smaller)
                .nodeIds(hasNamedIds() ? firstIds(smaller) : nodes.subList(0, kept.size()))
                .build();
    }

    /** Whether each node is named after its role, as {@code db} and {@code app-1} are. */
    public boolean hasNamedIds() {
        return nodeRoles().stream()
                .allMatch(role -> List.of(role.name(), role.hostName(0))
                        .contains(nodesOf(role).get(0)));
    }

    private List<String> firstIds(List<Role> smaller) {
        return smaller.stream()
                .flatMap(role -> nodesOf(role).stream().limit(role.count()))
                .toList();
    }

    public TestPlan withConcurrency(int clients) {
        return toBuilder().concurrency(clients).build();
    }

    /** The roles that have nodes, which are all but the mocks. */
    public List<Role> nodeRoles() {
        return roles.stream().filter(role -> !role.isMock()).toList();
    }

    /** The roles whose names nodes can use. A system that is one role with the default name has none. */
    public List<Role> namedRoles() {
        return RoleRules.named(nodeRoles());
    }

    /** The ids of a role's nodes. A mock has none. */
    public List<String> nodesOf(Role role) {
        int first = 0;
        for (Role each : nodeRoles()) {
            if (each.name().equals(role.name())) {
                return nodes.subList(first, first + each.count());
            }
            first += each.count();
        }
        return List.of();
    }

    public Role roleOf(String node) {
        for (Role role : nodeRoles()) {
            if (nodesOf(role).contains(node)) {
                return role;
            }
        }
        throw new IllegalArgumentException("There is no node " + node + ", only " + nodes);
    }

    /** Says which client talks to which node. Only the nodes of roles that serve clients occur in it. The processes of a client program belong to the node on which the program runs. */
    public ClientAssignment clients() {
        List<String> serving = new ArrayList<>();
        for (Role role : roles) {
            if (role.servesClients()) {
                serving.addAll(nodesOf(role));
            }
        }
        return new ClientAssignment(
                serving, workload.clientProgram().isPresent() ? concurrency * LANES_PER_PROGRAM : concurrency);
    }

    /** The nodes and links that each fault may hit. */
    public Victims victims() {
        Map<String, List<String>> byRole = new TreeMap<>();
        nodeRoles().forEach(role -> byRole.put(role.name(), nodesOf(role)));
        FaultScopes scopes = faults.scopes();
        if (workload.clientService().isPresent()) {
            scopes = scopes.withDefaultRoles(nodeRoles().stream()
                    .filter(role -> !role.servesClients())
                    .map(Role::name)
                    .toList());
        }
        if (byRole.putIfAbsent(FaultScopes.CLIENTS, List.of(Network.ALL_CLIENTS)) == null) {
            scopes = scopes.withClientsAsPeers();
        }
        List<String> serving = clients().nodes();
        return new Victims(
                nodes,
                byRole,
                scopes,
                serving,
                workload.clientService().isPresent() || workload.clientProgram().isPresent() ? serving : List.of());
    }

    /** Whether the program of this role is the workload. */
    public boolean isClientProgram(Role role) {
        return role.servesClients() && workload.clientProgram().isPresent();
    }

    /** Whether any node is a process. */
    public boolean hasProcesses() {
        return roles.stream().anyMatch(role -> role.launch() instanceof Launch.AsProcess);
    }

    /** Whether {@code nemesis-avoid} applies, which needs random faults of processes in virtual time. */
    public boolean canAvoidFaults() {
        return hasProcesses()
                && clock() == Clock.VIRTUAL
                && !faults().isEmpty()
                && faults().script().isEmpty()
                && !workload().sendsPairs();
    }

    /** Whether any node is a server or another program that does not speak Maelstrom's protocol. */
    public boolean hasServers() {
        return roles.stream().anyMatch(role -> !role.speaksMaelstrom());
    }

    /** The user that runs the nodes of a role. Empty if they run as the current user, or are no processes. */
    public Optional<String> userOf(Role role) {
        return role.launch() instanceof Launch.AsProcess process
                ? process.user().or(settings.environment()::user)
                : Optional.empty();
    }

    /** Whether the nodes must be isolated, but are processes on the wall clock, where no tracer isolates them. */
    public boolean lacksRequiredIsolation() {
        return network() == NetworkMode.ISOLATED && clock == Clock.REAL && hasProcesses();
    }

    /** The value of an option, as a flag or a file would have it. */
    public String value(TestOption option) {
        return OptionValues.textOf(option, this);
    }

    /**
     * The options whose values are not the defaults, in the order of {@link TestOption}, without the node count and the
     * concurrency. {@link PlanBuilder#options} turns them into the same faults and settings again.
     */
    public Map<TestOption, String> values() {
        Map<TestOption, String> changed = new EnumMap<>(TestOption.class);
        for (TestOption option : TestOption.values()) {
            String value = value(option);
            if (!value.equals(option.defaultValue())) {
                changed.put(option, value);
            }
        }
        changed.remove(TestOption.NODE_COUNT);
        changed.remove(TestOption.CONCURRENCY);
        return Collections.unmodifiableMap(changed);
    }

    /** Operations per second; 0 for none. */
    public double rate() {
        return settings.load().rate();
    }

    public long timeLimitSeconds() {
        return settings.load().timeLimitSeconds();
    }

    public Latency latency() {
        return settings.environment().latency();
    }

    public Machine machine() {
        return settings.environment().machine();
    }

    public Instant date() {
        return settings.environment().date();
    }

    /** Whether any node sees the {@link #date}. Java protocols have no wall clock, and the real clock has the real date. */
    public boolean usesDate() {
        return hasProcesses() && clock == Clock.VIRTUAL;
    }

    public FaultModel faultModel() {
        return settings.environment().faultModel();
    }

    /**
     * When the schedule that kills and pauses share begins, unless {@code nemesis-warmup} delays all faults. Jepsen's first
     * fault comes at the time 0, when a node has nothing to lose yet.
     */
    public double firstKillSeconds() {
        boolean isDelayed = killsNeedWork()
                && faults.timing() == FaultTiming.CLOCK
                && faults.warmup().isEmpty();
        return isDelayed ? Math.min(faults.intervalSeconds(), timeLimitSeconds() / 4.0) : 0;
    }

    /**
     * Whether a kill counts only if its victim worked before and after it. Episodes, storms and the check {@code serial} aim
     * their kills at work in progress, such as a first write that no client sees succeed, and have their own evidence.
     */
    public boolean killsNeedWork() {
        return faults.kinds().contains(Fault.KILL) && !faults.timing().followsTest() && !workload.sendsPairs();
    }

    /** The faults of this test that a valid verdict can rest on. */
    public TestedFaults tested(FaultEffects effects) {
        TestedFaults tested = new TestedFaults(effects);
        return killsNeedWork() ? tested.withoutIdleKills(clients()) : tested;
    }

    /** The options whose defaults change between releases. A saved test states them even if it has the defaults. */
    public Map<TestOption, String> pinnedValues() {
        Map<TestOption, String> pinned = new EnumMap<>(TestOption.class);
        if (usesDate()) {
            pinned.put(TestOption.DATE, value(TestOption.DATE));
        }
        pinned.put(TestOption.FAULT_MODEL, value(TestOption.FAULT_MODEL));
        return pinned;
    }

    public NetworkMode network() {
        return settings.environment().network();
    }

    /** The time on the test's clock within which the nodes of a role must answer {@code init} or become ready. */
    public Duration startupTimeout(Role role) {
        OptionalInt seconds = settings.limits().startupSeconds();
        return seconds.isPresent()
                ? Duration.ofSeconds(seconds.getAsInt())
                : role.readiness().timeout();
    }

    /** The CPU time that a process of a role may use while no virtual time passes. */
    public Duration computeLimit(Role role) {
        OptionalInt seconds = settings.limits().computeSeconds();
        return Duration.ofSeconds(
                seconds.isPresent()
                        ? seconds.getAsInt()
                        : Math.max(DEFAULT_COMPUTE_SECONDS, startupTimeout(role).toSeconds()));
    }

    public List<String> consistencyModels() {
        return settings.checking().consistencyModels();
    }

    public boolean strict() {
        return settings.checking().strict();
    }

    public Availability availability() {
        return settings.checking().availability();
    }

    /** The part of this plan that a workload may use. The workload knows only the nodes that serve clients. */
    public WorkloadOptions forWorkload(Seed workloadSeed) {
        return new WorkloadOptions(
                clients().nodes(),
                concurrency,
                latency().meanMillis(),
                settings.load().topology(),
                settings.load().keys(),
                consistencyModels(),
                strict(),
                settings.checking().pollsFromCommitted(),
                workloadSeed);
    }
}
