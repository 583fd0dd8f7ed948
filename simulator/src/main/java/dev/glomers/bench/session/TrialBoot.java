package dev.glomers.bench.session;

import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestSettings;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.tracer.JvmStarts;
import dev.glomers.bench.process.tracer.NetworkAccess;
import dev.glomers.bench.process.tracer.TracedNode;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Machine;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.sim.VirtualEventLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts the services of a plan without clients or faults, for {@link JvmArchives}. Closing it deletes their files. */
final class TrialBoot implements AutoCloseable {
    private final TestPlan plan;
    private final EventLoop loop = new VirtualEventLoop();
    private final SessionRecorder recorder;
    private final NodeFactory factory;
    private final Cluster cluster;

    /** @param usedFiles where the nodes outside of images list the paths that they use */
    TrialBoot(TestPlan plan, NetworkAccess access, Path usedFiles) throws IOException {
        this.plan = plan;
        recorder = new SessionRecorder(List.of(), new SessionSetup(plan, Isolation.of(plan)));
        NodeWarnings warnings = new NodeWarnings(recorder, loop::nowNanos);
        Schedule schedule = new Schedule(plan, loop, Optional.empty(), Optional.empty(), Optional.empty());
        factory = new NodeFactory(plan, loop, schedule, access);
        factory.listUsedFilesIn(usedFiles);
        TestNetwork network = new TestNetwork(plan, loop, schedule);
        Network wire = network.create(recorder, warnings, storm -> {
            throw storm;
        });
        Map<String, TestNode> nodes = factory.create(wire, recorder, warnings);
        cluster = new Cluster(
                plan,
                loop,
                network.clients(wire, recorder),
                nodes,
                schedule.initialMembers(),
                warnings,
                new StartSpread(plan));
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
                given.date(),
                given.hasPlainRuntimes(),
                given.faultModel());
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
                        && process.container().isEmpty()
                        && !plan.isClientProgram(role)
                ? Supervisor.command(process, role.readiness(), plan).inheritedVariables()
                : Map.of();
    }

    /** The user's files and directories that the nodes in images mount. */
    static List<Path> mountsOf(TestPlan plan) {
        return plan.roles().stream()
                .flatMap(role -> role.launch() instanceof Launch.AsProcess process
                        ? process.container().stream()
                        : Stream.empty())
                .flatMap(container -> container.volumes().stream())
                .flatMap(volume -> volume instanceof Volume.OfUser given ? Stream.of(given.source()) : Stream.empty())
                .distinct()
                .toList();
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
            long endNanos = loop.nowNanos() + settling.toNanos();
            loop.schedule(settling.toNanos(), () -> {});
            loop.runUntil(() -> loop.nowNanos() >= endNanos);
        } catch (NodeFailure e) {
            // The classes that have been loaded so far are useful too, and the test will show the failure.
        }
        List<TracedNode> running = new ArrayList<>();
        for (String id : plan.nodes()) {
            if (!plan.isClientProgram(plan.roleOf(id))
                    && cluster.node(id).running().orElse(null) instanceof TracedNode traced) {
                // Each archive has the classes of all nodes, so all must have finished their steps.
                traced.inspect();
                running.add(traced);
            }
        }
        running.forEach(TracedNode::createArchives);
        return archives;
    }

    @Override
    public void close() throws IOException {
        try (recorder;
                factory) {
            cluster.stop();
        }
    }
}
