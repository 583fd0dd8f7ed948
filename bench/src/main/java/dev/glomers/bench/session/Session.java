package dev.glomers.bench.session;

import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.RealTimeEventLoop;
import dev.glomers.bench.process.load.LoadMonitor;
import dev.glomers.bench.process.os.OneCore;
import dev.glomers.bench.process.races.Preemptions;
import dev.glomers.bench.process.tracer.JvmStarts.ArchiveWanted;
import dev.glomers.bench.process.tracer.NetworkNeeded;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.Restart.Conditions;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs a {@link TestPlan} to its {@link TestResult}. An instance is one attempt, in which the nodes, the network and
 * the clients share one event loop. If the attempt shows that the test needs another {@link Isolation} or the wall
 * clock, it ends with a {@link Restart}.
 *
 * <p>The {@link Schedule} decides the operations and faults, the {@link NodeFactory} creates the nodes of each role,
 * the {@link Cluster} starts and stops them, and a {@link WorkloadRun} runs the clients and the nemesis. The {@link
 * Findings} turn what has happened into the result.
 */
public final class Session {
    /** How long the nodes have to recover from all faults before the final ops. */
    public static final int RECOVERY_SECONDS = 10;

    /** The warnings about isolation that this JVM has printed. */
    private static final Set<String> PRINTED = Collections.synchronizedSet(new TreeSet<>());

    private final TestPlan givenPlan;
    private final TestPlan plan;
    private final Conditions conditions;
    private final SessionSetup setup;
    private final SessionRecorder recorder;
    private final NodeWarnings warnings;
    private final EventLoop loop;
    private final long startNanos;
    private final Workload workload;
    private final Schedule schedule;
    private final Isolation isolation;
    private final NodeFactory nodes;
    private final Findings findings;

    private Map<String, TestNode> created = new LinkedHashMap<>();

    /**
     * Runs a test and checks its history. A node that crashes or hangs is a result, not an exception.
     *
     * @param scenario has all operations and faults. If it is empty or only has rules for messages, the seed decides them
     * @throws ScenarioException if the scenario does not fit the test
     * @throws UncheckedIOException if a file cannot be written, or if the thread is interrupted. It then stays interrupted
     */
    public static TestResult run(TestPlan plan, Optional<Scenario> scenario, SessionObserver... observers) {
        Conditions conditions = new Conditions(false, Isolation.of(plan), Optional.empty());
        while (true) {
            try {
                Session session = new Session(plan, scenario, conditions, List.of(observers));
                for (SessionObserver observer : observers) {
                    observer.begins(session);
                }
                return session.runToResult();
            } catch (Restart restart) {
                conditions = restart.next();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new UncheckedIOException(new InterruptedIOException("interrupted during a simulation"));
            }
        }
    }

    private Session(TestPlan given, Optional<Scenario> scenario, Conditions conditions, List<SessionObserver> observers)
            throws IOException {
        this.givenPlan = given;
        this.plan = conditions.hasLeftVirtualTime() ? given.onRealClock() : given;
        this.conditions = conditions;
        this.setup = new SessionSetup(plan, conditions.isolation());
        for (SessionObserver observer : observers) {
            observer.prepare(setup);
        }
        RecentLogs recentLogs = new RecentLogs(this::historyNanos);
        List<SessionObserver> all = new ArrayList<>(observers);
        if (plan.hasServers()) {
            all.add(recentLogs);
        }
        this.recorder = new SessionRecorder(all, setup);
        this.loop = setup.loop.orElseGet(
                () -> plan.clock() == Clock.VIRTUAL ? new VirtualEventLoop() : new RealTimeEventLoop());
        this.startNanos = loop.nowNanos();
        this.warnings = new NodeWarnings(recorder, this::elapsedNanos);
        this.schedule = new Schedule(plan, loop, scenario, setup.deliveries, setup.driver);
        this.workload = plan.workload().create(plan.forWorkload(new Seed(plan.seed()).fork("workload")));
        this.isolation = plan.hasServers() ? setup.isolation.ofServers() : setup.isolation;
        this.nodes = new NodeFactory(plan, loop, schedule, isolation.access());
        this.findings = new Findings(setup, schedule, workload, isolation, nodes, recorder, warnings, recentLogs);
    }

    /** The version of the bench, or {@code development} where the classes are not in a jar. */
    public static String version() {
        return Objects.requireNonNullElse(Session.class.getPackage().getImplementationVersion(), "development");
    }

    /** The time since the session was created, on its clock. */
    public long elapsedNanos() {
        return loop.nowNanos() - startNanos;
    }

    private long historyNanos() {
        return loop.nowNanos() - schedule.originNanos();
    }

    private TestResult runToResult() throws IOException, InterruptedException {
        if (plan.clock() == Clock.REAL && TracerProgram.ourProblem().isPresent()) {
            printOnce("Virtual time is not possible here. " + IsolationWarnings.REAL_CLOCK);
        }
        isolation.departure().map(Sentences::text).ifPresent(this::printOnce);
        try (recorder) {
            play();
            return findings.judge();
        } catch (NodeFailure failure) {
            return findings.endedEarly(failure);
        } finally {
            isolation.exposure(nodes.sockets()).map(Sentences::text).ifPresent(this::printOnce);
        }
    }

    /** Callers discard most results without a store, but the user has to learn that a test was not isolated. */
    private void printOnce(String warning) {
        if (setup.store.isEmpty() && PRINTED.add(warning)) {
            System.err.println("Warning: " + Sentences.indented(warning));
        }
    }

    /** The scenario that reproduces this session. See {@link SessionSetup#recordDeliveries}. */
    public Scenario recordScenario(History history) {
        return schedule.recordedScenario(List.of(), history);
    }

    /**
     * The ops and faults of this session as a scenario, without its preemptions. Unlike {@link #recordScenario}, it needs
     * no recorder, so messages may get other delays when it is played.
     */
    public Scenario script(History history) {
        return schedule.script(history);
    }

    /** The scenario without what had no effect. Call this after the test, and only with a scenario. */
    public Scenario effectiveScenario() {
        return schedule.effectiveScenario();
    }

    /** The nodes by their ids, in the plan's order. Empty until the session has begun. */
    public Map<String, TestNode> nodes() {
        return Collections.unmodifiableMap(created);
    }

    /** What has been done to the threads of the nodes so far. */
    public Preemptions preemptions() {
        return schedule.preemptions();
    }

    /** Which of the events that must happen sometimes have happened so far. */
    public AssertionCoverage coverage() {
        return nodes.assertions().reached();
    }

    /** The directory whose files survive a crash of the node. It is missing until the node has been started. */
    public Path storage(String node) throws IOException {
        return recorder.nodeStorage(node);
    }

    /** Starts the nodes, runs the workload against them, and stops them. */
    private void play() throws NodeFailure, IOException, InterruptedException {
        try {
            attempt();
        } catch (NetworkNeeded e) {
            throw new Restart(conditions.with(isolation.afterRequest(nodes.sockets())));
        } catch (ArchiveWanted e) {
            new JvmArchives(plan, isolation.access()).noteWanted();
            throw new Restart(conditions);
        } catch (EndlessNodes endless) {
            restartIfNeeded();
            throw new Restart(new Conditions(true, Isolation.of(plan.onRealClock()), Optional.of(endless)));
        } catch (NodeFailure e) {
            restartIfNeeded();
            throw e;
        }
        restartIfNeeded();
        returnIfStillEndless();
    }

    /**
     * A node that computed without end in virtual time, and does not answer on the wall clock either, hangs. The test
     * then returns to virtual time, where the hang can be debugged and shrunk.
     */
    private void returnIfStillEndless() {
        String node = conditions.endless().map(EndlessNodes::node).orElse("");
        if (conditions.hasLeftVirtualTime()
                && UnansweredRequests.in(findings.scene()).stream()
                        .anyMatch(silence -> silence.node().equals(node))) {
            throw new Restart(new Conditions(false, Isolation.of(givenPlan), conditions.endless()));
        }
    }

    private void restartIfNeeded() throws InterruptedException {
        Optional<Isolation> next = isolation.afterEnd(nodes.sockets());
        if (next.isEmpty()) {
            return;
        }
        if (Thread.interrupted()) {
            // The nodes may have been ended before they could listen.
            throw new InterruptedException();
        }
        throw new Restart(conditions.with(next.get()));
    }

    private void attempt() throws NodeFailure, IOException, InterruptedException {
        nodes.checkPlan();
        if (conditions.hasLeftVirtualTime()) {
            warnings.accept(conditions.endless().orElseThrow().whyReal(recorder));
        } else if (conditions.endless().isPresent()) {
            String node = conditions.endless().get().node();
            warnings.accept(
                    node,
                    "Node " + node
                            + " did not answer on the real clock either, so the test runs in virtual time again");
        }
        if (setup.wantsAllWarnings && !schedule.isScripted()) {
            for (Sentences weakness : plan.workload().selfTest().apply(plan.forWorkload(new Seed(plan.seed())))) {
                warnings.accept(new Warning(Warning.Kind.WEAK_WORKLOAD, "", weakness));
            }
        }
        TestNetwork network = new TestNetwork(plan, loop, schedule);
        Network wire = network.create(recorder, warnings, this::onStorm);
        network.startMocks(wire, workload);

        created = nodes.create(wire, recorder, warnings);
        Cluster cluster =
                new Cluster(plan, loop, network.clients(wire, recorder), created, schedule.initialMembers(), warnings);
        WorkloadRun run =
                new WorkloadRun(workload, schedule, cluster, wire, recorder, findings.recovery(), nodes.mayRunAhead());
        if (!(loop instanceof RealTimeEventLoop realTime)) {
            runInVirtualTime(run);
            return;
        }
        try (LoadMonitor loadMonitor = LoadMonitor.watch(LoadMonitor.Helpers.NONE)) {
            runAndStop(run);
            findings.setMachineLoad(loadMonitor.conditions().withClockLag(realTime.lagMillis()));
        }
    }

    private void runInVirtualTime(WorkloadRun run) throws NodeFailure, IOException, InterruptedException {
        Optional<OneCore> core = nodes.areTraced() ? Optional.of(OneCore.take()) : Optional.empty();
        try (nodes) {
            nodes.writeHosts();
            if (nodes.areTraced() && JvmArchives.arePossible(plan, isolation.access())) {
                new JvmArchives(plan, isolation.access()).offerTo(nodes);
            }
            runAndStop(run);
        } finally {
            core.ifPresent(OneCore::close);
        }
    }

    private void runAndStop(WorkloadRun run) throws NodeFailure, IOException, InterruptedException {
        boolean isLastAttempt = true;
        Hangs hangs = new Hangs(run.cluster(), run.recorder());
        History history;
        boolean isMeasured = false;
        try {
            history = run.execute();
            findings.setHistory(history);
            recorder.history(history);
            if (hangs.findSuspects(findings.scene())) {
                // What the nodes do while they are watched for longer is not part of the test.
                measure(run, history);
                isMeasured = true;
                findings.addHangs(hangs.confirm());
            }
        } catch (NodeFailure e) {
            throw hangs.explain(e);
        } catch (NetworkNeeded | ArchiveWanted e) {
            isLastAttempt = false;
            throw e;
        } catch (EndlessNodes endless) {
            EndlessNodes e = hangs.explain(endless);
            if (mayUseRealClock()) {
                throw e;
            }
            throw e.failure(
                    recorder,
                    conditions.endless().isEmpty()
                            && nodes.areTraced()
                            && !plan.hasServers()
                            && plan.network() != NetworkMode.ISOLATED);
        } finally {
            List<NodeFailure> found = run.cluster().stop();
            if (!found.isEmpty() && isLastAttempt) {
                findings.addCrashes(found);
                // The crash explains more than an exception about a missing response.
                throw found.get(0);
            }
        }
        if (!isMeasured) {
            measure(run, history);
        }
    }

    private void measure(WorkloadRun run, History history) {
        findings.setMeasurements(
                run.cluster().evidence(history, schedule.originNanos() - startNanos),
                run.network().stats().copy());
    }

    private boolean mayUseRealClock() {
        return setup.mayLeaveVirtualTime
                && conditions.endless().isEmpty()
                && nodes.areTraced()
                && !plan.hasServers()
                && isolation.allowsRealClock(nodes.sockets());
    }

    private void onStorm(EndlessNodes storm) {
        if (mayUseRealClock()) {
            throw storm;
        }
        // An application exchanges any number of packets with its database, without a request from a client.
        if (nodes.areTraced() && !plan.hasServers()) {
            warnings.accept("", String.valueOf(storm.getMessage()));
        }
    }
}
