package dev.glomers.bench.session;

import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.FirstBootRules;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestSettings;
import dev.glomers.bench.process.cache.SystemFiles;
import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.tracer.JvmStarts;
import dev.glomers.bench.process.tracer.NetworkAccess;
import dev.glomers.bench.process.tracer.SocketUse;
import dev.glomers.bench.process.tracer.TracedNode;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Machine;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Segment;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.bench.sim.VirtualEventLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts the services of a plan without clients or faults, and notes what they do. Closing it deletes their files. */
final class TrialBoot implements AutoCloseable {
    /** A process that lives this long belongs to its service, and not to a script that starts the service. */
    private static final Duration LASTING = Duration.ofSeconds(3);

    private static final int FIRST_EPHEMERAL_PORT = 32768;
    private static final int MAX_LOG_LINES = 10_000;

    /** What one node has sent to another one on the connections that it has opened, and in datagrams. */
    record Requests(String from, String to, long firstNanos, long size) {}

    private final TestPlan plan;
    private final EventLoop loop = new VirtualEventLoop();
    private final SessionRecorder recorder;
    private final NodeWarnings warnings;
    private final NodeFactory factory;
    private final Cluster cluster;
    private final Map<String, List<String>> logs = new TreeMap<>();
    private final Map<String, Requests> requests = new TreeMap<>();
    private final SortedSet<String> connections = new TreeSet<>();
    private final SortedSet<String> programs = new TreeSet<>();
    private boolean isStopping;

    /** @param usedFiles where the nodes outside of images list the paths that they use */
    TrialBoot(TestPlan plan, NetworkAccess access, Path usedFiles) throws IOException {
        this.plan = plan;
        SessionObserver logger = new SessionObserver() {
            @Override
            public NodeLog nodeLog(String id) {
                return line -> log(id, line);
            }
        };
        recorder = new SessionRecorder(List.of(logger), new SessionSetup(plan, Isolation.of(plan)));
        warnings = new NodeWarnings(recorder, loop::nowNanos);
        Schedule schedule = new Schedule(plan, loop, Optional.empty(), Optional.empty(), Optional.empty());
        factory = new NodeFactory(plan, loop, schedule, access);
        factory.listUsedFilesIn(usedFiles);
        factory.sockets().watchSegments(this::count);
        TestNetwork network = new TestNetwork(plan, loop, schedule);
        Network wire = network.create(recorder, warnings, storm -> {
            throw storm;
        });
        Map<String, TestNode> nodes = factory.create(wire, recorder, warnings);
        cluster = new Cluster(plan, loop, network.clients(wire, recorder), nodes, schedule.initialMembers(), warnings);
        factory.writeHosts();
    }

    /** Returns a plan that has the system of a test, but ideal conditions and this seed. */
    static TestPlan planOf(TestPlan test, long seed) {
        TestSettings usual = TestSettings.DEFAULT;
        TestSettings.Environment given = test.settings().environment();
        TestSettings.Environment ideal = new TestSettings.Environment(
                usual.environment().latency(),
                Machine.IDEAL,
                NetworkMode.ISOLATED,
                given.user(),
                false,
                false,
                false,
                given.hasPlainRuntimes());
        return test.toBuilder()
                .seed(seed)
                .faults(FaultPlan.NONE)
                .settings(new TestSettings(
                        usual.load(),
                        ideal,
                        usual.checking(),
                        usual.logging(),
                        test.settings().limits()))
                .build();
    }

    /** Describes all that decides how such a plan boots, except for the content of files. */
    static String describe(TestPlan plan, NetworkAccess access) {
        return List.of(
                        plan.seed(),
                        plan.roles(),
                        plan.nodes(),
                        plan.roles().stream().map(plan::isClientProgram).toList(),
                        plan.roles().stream().map(plan::startupTimeout).toList(),
                        plan.roles().stream().map(plan::computeLimit).toList(),
                        plan.roles().stream()
                                .map(role -> inheritedVariables(plan, role))
                                .toList(),
                        plan.settings().environment(),
                        access)
                .toString();
    }

    private static Map<String, String> inheritedVariables(TestPlan plan, Role role) {
        return role.launch() instanceof Launch.AsProcess process
                        && !FirstBootRules.isInImage(role)
                        && !plan.isClientProgram(role)
                ? Supervisor.command(process, role.readiness(), plan.clock()).inheritedVariables()
                : Map.of();
    }

    /** The user's files and directories that the nodes in images mount. */
    static List<Path> mountsOf(TestPlan plan) {
        return plan.roles().stream()
                .flatMap(FirstBootRules::volumesOf)
                .flatMap(volume -> volume instanceof Volume.OfUser given ? Stream.of(given.source()) : Stream.empty())
                .distinct()
                .toList();
    }

    private void log(String node, String line) {
        List<String> lines = logs.computeIfAbsent(node, id -> new ArrayList<>());
        if (!isStopping && lines.size() < MAX_LOG_LINES) {
            lines.add(line);
        }
    }

    private void count(String sender, Segment segment) {
        String connection = segment.from() + " " + segment.to();
        if (segment.kind() == Segment.Kind.CONNECT) {
            connections.add(connection);
        }
        boolean isRequest = segment.kind() == Segment.Kind.DATAGRAM
                || (segment.kind() == Segment.Kind.BYTES && connections.contains(connection));
        Optional<String> receiver = new Hosts(plan).addresses().nodeAt(Segment.address(segment.to()));
        if (isRequest && receiver.isPresent() && !isStopping) {
            requests.merge(
                    sender + " " + receiver.get(),
                    new Requests(
                            sender,
                            receiver.get(),
                            loop.nowNanos(),
                            segment.base64().length()),
                    (all, next) -> new Requests(all.from(), all.to(), all.firstNanos(), all.size() + next.size()));
        }
    }

    /** Runs an event loop on, until it has reached this time. */
    static void advance(EventLoop loop, long untilNanos) throws InterruptedException {
        loop.schedule(untilNanos - loop.nowNanos(), () -> {});
        loop.runUntil(() -> loop.nowNanos() >= untilNanos);
    }

    /**
     * Starts the services, and lets them go on for a while, since one without a readiness check may still be setting
     * itself up. Returns what was wrong, if the test itself has to see it.
     */
    Optional<String> run(long startNanos, Duration settling) throws IOException, InterruptedException {
        advance(loop, startNanos);
        try {
            cluster.start();
        } catch (NodeFailure e) {
            return Optional.of(
                    (e.warning().node().isEmpty() ? "a node" : e.warning().node()) + " did not become ready");
        }
        advance(loop, loop.nowNanos() + settling.toNanos());
        Map<String, String> earlier = processes();
        advance(loop, loop.nowNanos() + LASTING.toNanos());
        processes().forEach((process, program) -> {
            if (program.equals(earlier.get(process))) {
                programs.add(program);
            }
        });
        for (String id : services()) {
            Role role = plan.roleOf(id);
            if (cluster.node(id).hasCrashed()) {
                return Optional.of(id + " crashed");
            } else if (Files.exists(recorder.nodeAssertions(id))) {
                return Optional.of(id + " reported assertions");
            } else if (!(role.readiness() instanceof Readiness.Exit)
                    && programs.stream().noneMatch(program -> program.endsWith(" on " + id))) {
                return Optional.of(id + " did not keep running");
            }
        }
        return warnings.all().stream().findFirst().map(warning -> "there was a warning");
    }

    /**
     * Starts the services, and archives the classes that their JVMs have loaded soon after they are ready. Returns the
     * directory of the archives, which lasts as long as this boot.
     */
    Path archiveClasses(Duration settling) throws IOException, InterruptedException {
        Path archives = Files.createDirectory(factory.temporary().path().resolve(JvmStarts.DIRECTORY));
        factory.jvms().learnIn(archives);
        try {
            cluster.start();
            advance(loop, loop.nowNanos() + settling.toNanos());
        } catch (NodeFailure e) {
            // The classes that have been loaded so far are useful too, and the test will show the failure.
        }
        List<TracedNode> running = new ArrayList<>();
        for (String id : services()) {
            if (cluster.node(id).running().orElse(null) instanceof TracedNode traced) {
                // Each archive has the classes of all nodes, so all must have finished their steps.
                traced.inspect();
                running.add(traced);
            }
        }
        running.forEach(TracedNode::createArchives);
        return archives;
    }

    /** The programs of all processes but the supervisors, as {@code nginx on web}, by node and id. */
    private Map<String, String> processes() {
        Map<String, String> all = new TreeMap<>();
        for (String id : services()) {
            if (cluster.node(id).running().orElse(null) instanceof TracedNode traced) {
                for (StoppedProcess process : traced.inspect()) {
                    String name = process.name();
                    if (!name.isEmpty() && !isSupervisor(name)) {
                        all.put(id + " " + process.virtualId(), name + " on " + id);
                    }
                }
            }
        }
        return all;
    }

    private static boolean isSupervisor(String name) {
        return Container.STARTER.endsWith("/" + name)
                || TracerProgram.ours().file().toString().endsWith("/" + name);
    }

    private List<String> services() {
        return FirstBoot.servicesOf(plan);
    }

    /**
     * Stops the nodes as {@code docker compose stop} does, so that they save what they have. Returns the servers that
     * may not have cleaned up, because they were killed or did not exit with 0.
     */
    SortedSet<String> stop() throws InterruptedException {
        isStopping = true;
        SortedSet<String> unclean = new TreeSet<>();
        List<String> services = services();
        for (int i = services.size() - 1; i >= 0; i--) {
            String id = services.get(i);
            TestNode node = cluster.node(id);
            Role role = plan.roleOf(id);
            Consumer<OptionalInt> note = status -> {
                if (!status.equals(OptionalInt.of(0)) && !(role.readiness() instanceof Readiness.Exit)) {
                    unclean.add(id);
                }
            };
            if (node.stopGracefully(role.stop().gracePeriod(), note)) {
                loop.runUntil(() -> node.running().isEmpty());
            }
        }
        cluster.stop();
        factory.temporary().awaitDyingUsers();
        return unclean;
    }

    SystemFiles files() throws IOException {
        return FirstBoot.filesOf(plan, recorder, factory);
    }

    /** The name of a lock that this node finds in the restored files of a boot that ended at this time. */
    Optional<Path> lockOf(String id, long endNanos) throws IOException {
        String address = new Hosts(plan).addresses().of(id);
        return files().lockOf(id, address, !factory.sharedTargets(id).isEmpty(), endNanos);
    }

    long nowNanos() {
        return loop.nowNanos();
    }

    /** What each node has logged before it was stopped. */
    Map<String, List<String>> logs() {
        return logs;
    }

    /** By sender and receiver. */
    Map<String, Requests> requests() {
        return requests;
    }

    /** The programs that kept running, and the ports at which they listened, in words. */
    SortedSet<String> servers() {
        SortedSet<String> servers = new TreeSet<>(programs);
        for (SocketUse.Endpoint listener : factory.sockets().listeners()) {
            // The script that creates a database often runs a temporary server on loopback.
            boolean isPublic = listener.kind() != SocketUse.Kind.UNIX
                    && !listener.address().matches("(127\\.|\\[::1]).*");
            if (isPublic && Integer.parseInt(listener.address().replaceFirst(".*:", "")) < FIRST_EPHEMERAL_PORT) {
                servers.add("the listener at " + listener.address() + " on " + listener.node());
            }
        }
        return servers;
    }

    /** Whether any node has a Unix socket in a shared volume, whose traffic {@link #requests} lacks. */
    boolean sharesSocket() {
        return factory.sockets().listeners().stream()
                .anyMatch(listener -> listener.kind() == SocketUse.Kind.UNIX
                        && factory.sharedTargets(listener.node()).stream()
                                .anyMatch(target -> listener.address().startsWith(target + "/")));
    }

    @Override
    public void close() throws IOException {
        try (recorder;
                factory) {
            cluster.stop();
        }
    }
}
