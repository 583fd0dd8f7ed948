package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultReach;
import dev.glomers.bench.nemesis.FaultScopes;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.NodeProcess;
import dev.glomers.bench.process.RealTimeEventLoop;
import dev.glomers.bench.process.image.ContainerFiles;
import dev.glomers.bench.process.image.ImageException;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.os.UserAccount;
import dev.glomers.bench.process.program.NodeCommand;
import dev.glomers.bench.process.races.NodeThreads;
import dev.glomers.bench.process.tracer.JvmStarts;
import dev.glomers.bench.process.tracer.Monitoring;
import dev.glomers.bench.process.tracer.NetworkAccess;
import dev.glomers.bench.process.tracer.NodeCpu;
import dev.glomers.bench.process.tracer.RealClockIsolation;
import dev.glomers.bench.process.tracer.RealClockNetwork;
import dev.glomers.bench.process.tracer.SocketUse;
import dev.glomers.bench.process.tracer.TracedDisk;
import dev.glomers.bench.process.tracer.TracedProgram;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.process.tracer.VolumePeers;
import dev.glomers.bench.process.volume.ImageNode;
import dev.glomers.bench.process.volume.TestVolumes;
import dev.glomers.bench.sim.EmbeddedProgram;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Machine;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.NodeTime;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.text.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Creates the nodes of one attempt, each as the {@link Launch} of its role says, and keeps what their processes report:
 * sockets, CPU time and assertions. Closing the factory deletes the nodes' temporary files.
 */
final class NodeFactory implements AutoCloseable {
    /** Unless this variable is missing or empty, Python saves no module that it has compiled. */
    private static final String NO_BYTECODE = "PYTHONDONTWRITEBYTECODE";

    private final TestPlan plan;
    private final Seed seed;
    private final EventLoop loop;
    private final Schedule schedule;
    private final Set<Fault> faults;
    private final NetworkAccess access;
    private final RealClockNetwork realClockNetwork;
    private final Hosts hosts;
    private final SocketUse sockets = new SocketUse();
    private final NodeCpu cpu = new NodeCpu();
    private final Assertions assertions;
    private final DataRaces races = new DataRaces();
    private final UncaughtExceptions exceptions = new UncaughtExceptions();
    private final TemporaryDirectory temporary = new TemporaryDirectory();
    private final JvmStarts jvms;
    private Optional<Path> usedFiles = Optional.empty();
    private Optional<TracedProgram.InImage> images = Optional.empty();

    NodeFactory(TestPlan plan, EventLoop loop, Schedule schedule, NetworkAccess access) {
        this.plan = plan;
        this.seed = new Seed(plan.seed());
        this.loop = loop;
        this.schedule = schedule;
        this.assertions = new Assertions(schedule.behaviours(), schedule::ledger, schedule::injections);
        this.faults = schedule.faults();
        this.access = access;
        boolean isIsolated =
                plan.clock() == TestPlan.Clock.REAL && plan.hasProcesses() && plan.network() != NetworkMode.HOST;
        this.realClockNetwork = new RealClockNetwork(isIsolated ? RealClockIsolation.best() : RealClockIsolation.NONE);
        this.hosts = new Hosts(plan);
        this.jvms = new JvmStarts(plan.settings().environment().hasPlainRuntimes());
    }

    RealClockIsolation realClockIsolation() {
        return realClockNetwork.isolation();
    }

    /** Fails if the plan names a role that it lacks, or needs the tracer for a node that does not run under it. */
    void checkPlan() throws NodeFailure {
        if (plan.lacksRequiredIsolation() && realClockIsolation() == RealClockIsolation.NONE) {
            throw new NodeFailure("", "With network: isolated, a test needs the tracer: run glomers doctor.");
        }
        List<String> roles = plan.nodeRoles().stream().map(Role::name).toList();
        for (String named : plan.faults().scopes().roles()) {
            if (!roles.contains(named)) {
                throw new NodeFailure(
                        "",
                        "The option nemesis-targets names " + named + ", but the test has no such service. Use one of "
                                + String.join(", ", roles) + ".");
            }
        }
        if (plan.faults().scopes().namesClients()
                && !roles.contains(FaultScopes.CLIENTS)
                && plan.workload().servers().isEmpty()) {
            throw new NodeFailure(
                    "",
                    new Sentences(
                                    "A fault names the link to clients, which exists only if the workload sends HTTP, SQL or Redis requests",
                                    plan.workload()
                                            .clientProgram()
                                            .map(program -> "write " + program.service() + " in place of clients")
                                            .orElse(
                                                    "name the link between two services, such as an adapter and its server"))
                            .text());
        }
        for (Role role : plan.nodeRoles()) {
            boolean servesHttp =
                    role.servesClients() && plan.workload().servers().isPresent();
            boolean isTraced = plan.clock() == Clock.VIRTUAL && role.launch() instanceof Launch.AsProcess;
            if (role.launch() instanceof Launch.AsProcess process
                    && process.container().isPresent()
                    && !isTraced) {
                throw new NodeFailure("", "To run nodes in an image, a test needs virtual time.");
            }
            if (role.launch() instanceof Launch.AsProcess process
                    && Supervisor.isNeeded(process, role.readiness())
                    && !isTraced
                    && !Files.isExecutable(TracerProgram.ours().file())) {
                throw new NodeFailure(
                        "",
                        "To give a service files, init or restart, a test needs the tracer's program. Leave out --clock real.");
            }
            if (plan.userOf(role).isPresent() && !isTraced) {
                throw new NodeFailure("", "To run nodes as another user, a test needs virtual time.");
            }
            if ((servesHttp || !role.speaksMaelstrom()) && !isTraced) {
                String cause = servesHttp
                        ? "This workload sends HTTP requests, which need servers in virtual time"
                        : "The nodes of the role " + role.name()
                                + " are servers, which must be processes in virtual time";
                String fix = plan.clock() == Clock.REAL
                        ? "leave out --clock real, and run the test on Linux"
                        : "name the executable of a server, not an example node";
                throw new NodeFailure("", new Sentences(cause, fix).text());
            }
        }
    }

    /** Returns the nodes by their ids, in the plan's order. They do not run yet. */
    Map<String, TestNode> create(Network network, SessionRecorder recorder, NodeWarnings warnings) throws IOException {
        Map<String, TestNode> nodes = new LinkedHashMap<>();
        images = Optional.of(new TracedProgram.InImage(new TestVolumes(imageNodes(), temporary), new VolumePeers()));
        for (Role role : plan.nodeRoles()) {
            for (String id : plan.nodesOf(role)) {
                NodeTime time = new NodeTime(plan.machine(), purpose -> seed.fork(purpose + " of " + id).stream());
                TestNode node = new TestNode(
                        id,
                        loop,
                        network,
                        time,
                        races.watching(schedule.observing(recorder.nodeLog(id), id), id, loop, warnings),
                        warnings,
                        program(id, role, time, recorder, warnings));
                nodes.put(id, role.speaksMaelstrom() ? node : node.asServer());
            }
        }
        return nodes;
    }

    private List<ImageNode> imageNodes() {
        List<ImageNode> all = new ArrayList<>();
        for (Role role : plan.nodeRoles()) {
            if (role.launch() instanceof Launch.AsProcess process
                    && process.container().isPresent()) {
                plan.nodesOf(role)
                        .forEach(id -> all.add(new ImageNode(
                                id, role.name(), process.container().get())));
            }
        }
        return all;
    }

    private TestNode.Program program(
            String id, Role role, NodeTime time, SessionRecorder recorder, NodeWarnings warnings) throws IOException {
        RandomGenerator seeds = seed.fork("node " + id).stream();
        if (role.launch() instanceof Launch.InThisJvm program) {
            return new EmbeddedProgram(
                    seeds, program.protocols(), (activity, thrown) -> exceptions.add(id, activity, thrown));
        }
        Launch.AsProcess launch = (Launch.AsProcess) role.launch();
        if (plan.isClientProgram(role)) {
            launch = launch.withVariable("GLOMERS_TIME_LIMIT", Long.toString(plan.timeLimitSeconds()));
        }
        boolean isInImage = launch.container().isPresent();
        if (isInImage && launch.environment().containsKey(NO_BYTECODE) && mayWriteBytecode()) {
            launch = launch.withVariable(NO_BYTECODE, "");
        }
        Path assertionsFile = recorder.nodeAssertions(id);
        NodeCommand command = Supervisor.command(launch, role.readiness(), plan)
                .withVariables(hosts.variablesOf(id))
                .withAssertionsIn(assertionsFile);
        Path storage = recorder.nodeStorage(id);
        if (areTraced()) {
            // Each node can see the parent directory, so that must not change once the first node runs.
            Files.setLastModifiedTime(
                    temporary.createWhileUsed(storage).resolveSibling(""), FileTime.from(plan.date()));
        }
        TestNode.Program process = loop instanceof RealTimeEventLoop realTime
                ? NodeProcess.program(realClockNetwork.prefix(), command, storage, realTime)
                : traced(
                        role,
                        command,
                        storage,
                        seeds,
                        disk(id, storage, time),
                        new Monitoring(
                                id,
                                plan.computeLimit(role),
                                recorder.syscallRecords(),
                                usedFiles.filter(list -> !isInImage)));
        return assertions.reading(assertionsFile, id, warnings, process);
    }

    /**
     * Whether Python in an image may save its compiled modules, although the service forbids that. The official images have
     * none for the standard library, so each start would compile it again. The files go to the node's copies of its image and
     * mounts, which survive a restart. But a fault of the disk could damage them, and Python would fail to import them.
     */
    private boolean mayWriteBytecode() {
        return !plan.settings().environment().hasPlainRuntimes() && !affectsStorage();
    }

    private boolean affectsStorage() {
        return faults.stream().anyMatch(kind -> kind.has(FaultTrait.AFFECTS_STORAGE));
    }

    private TestNode.Program traced(
            Role role,
            NodeCommand command,
            Path storage,
            RandomGenerator seeds,
            Optional<TracedDisk> disk,
            Monitoring monitoring)
            throws IOException {
        Consumer<String> onLoop = what -> {
            throw EndlessNodes.inLoop(monitoring.nodeId(), what);
        };

        TracedProgram.Settings settings = settingsOf(role);
        NodeThreads threads = schedule.preemptions().add(monitoring.nodeId(), role.name(), command.executable());
        return new TracedProgram(
                command,
                storage,
                temporary,
                seeds,
                disk,
                settings,
                monitoring,
                new TracedProgram.Observers(cpu, sockets, threads, onLoop));
    }

    private TracedProgram.Settings settingsOf(Role role) throws IOException {
        Launch.AsProcess launch = (Launch.AsProcess) role.launch();
        if (launch.container().isEmpty()) {
            return new TracedProgram.Settings(
                    areDeliveriesCertain(),
                    access,
                    accountOf(role),
                    schedule.mayPreempt(),
                    Optional.empty(),
                    jvms,
                    plan.date());
        }
        try {
            ContainerFiles files = new ContainerFiles(launch.container().get());
            UserAccount user = files.account(launch.user().orElse("0"));
            return new TracedProgram.Settings(
                    areDeliveriesCertain(),
                    access,
                    Optional.of(user),
                    schedule.mayPreempt(),
                    images,
                    jvms,
                    plan.date());
        } catch (ImageException e) {
            throw new TracerFailure("Cannot run the service " + role.name() + ". " + e.getMessage());
        }
    }

    private Optional<UserAccount> accountOf(Role role) {
        Optional<String> user = plan.userOf(role);
        try {
            return user.isEmpty() ? Optional.empty() : Optional.of(UserAccount.find(user.get()));
        } catch (UserAccount.UnknownException e) {
            throw new TracerFailure(
                    "Cannot run the service " + role.name() + " as " + user.get() + ": " + e.getMessage());
        }
    }

    private boolean simulatesDisks() {
        return faults.stream().anyMatch(kind -> kind.has(FaultTrait.NEEDS_MACHINE))
                || plan.faults().disk().syncDelayNanos() > 0;
    }

    private Optional<TracedDisk> disk(String id, Path storage, NodeTime time) {
        TracedDisk.Use use = new TracedDisk.Use(simulatesDisks(), affectsStorage(), schedule.watchesFiles());
        if (!use.isSimulated() && !use.watchesChanges()) {
            return Optional.empty();
        }
        return Optional.of(new TracedDisk(id, storage, plan.faults().disk(), temporary, loop, time, use));
    }

    /** Gives traced processes their {@code /etc/hosts}. Call this before they start. */
    void writeHosts() throws IOException {
        if (areTraced()) {
            TracedProgram.writeHosts(temporary, hosts.file(), access);
        }
    }

    /** Whether any node runs under the tracer. */
    boolean areTraced() {
        return plan.clock() == Clock.VIRTUAL && plan.hasProcesses();
    }

    /** Whether traced nodes may run ahead of the event loop, up to their next message. This saves real time. */
    boolean mayRunAhead() {
        return areTraced() && areDeliveriesCertain();
    }

    /** Whether each node gets the first message in its inbox in time, whatever happens until then. */
    private boolean areDeliveriesCertain() {
        return plan.nodeRoles().size() == 1
                && !plan.hasServers()
                && faults.stream().noneMatch(fault -> fault.reach() == FaultReach.NODES)
                && !simulatesDisks()
                && !schedule.mayPreempt()
                && !plan.latency().overtakes()
                && plan.machine().equals(Machine.IDEAL);
    }

    /** Lets the nodes outside of images list the paths that they use in this file. Call it before {@link #create}. */
    void listUsedFilesIn(Path list) {
        usedFiles = Optional.of(list);
    }

    JvmStarts jvms() {
        return jvms;
    }

    TemporaryDirectory temporary() {
        return temporary;
    }

    SocketUse sockets() {
        return sockets;
    }

    NodeCpu cpu() {
        return cpu;
    }

    Assertions assertions() {
        return assertions;
    }

    UncaughtExceptions exceptions() {
        return exceptions;
    }

    /** Adds the bugs that the nodes have revealed themselves: broken assertions, data races and exceptions. */
    Verdict addReportsTo(Verdict verdict) {
        return exceptions.addTo(races.addTo(assertions.addTo(verdict)));
    }

    @Override
    public void close() throws IOException {
        realClockNetwork.close();
        temporary.close();
    }
}
