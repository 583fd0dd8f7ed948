package dev.glomers.bench.session;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.RealTimeEventLoop;
import dev.glomers.bench.process.load.LoadMonitor;
import dev.glomers.bench.process.os.OneCore;
import dev.glomers.bench.process.races.Preemptions;
import dev.glomers.bench.process.races.SpinningThread;
import dev.glomers.bench.process.tracer.JvmStarts.ArchiveWanted;
import dev.glomers.bench.process.tracer.NetworkNeeded;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.result.AssertionCoverage;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.Next.Attempt;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.bench.support.RunScope;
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
import java.util.Optional;
import java.util.Set;

/**
 * Runs a {@link TestPlan} to its {@link TestResult}. An instance is one attempt, in which the nodes, the network and
 * the clients share one event loop. If the attempt shows that the test needs another {@link Isolation} or the wall
 * clock, it returns the {@link Next} one.
 *
 * <p>The {@link Schedule} decides the operations and faults, the {@link NodeFactory} creates the nodes of each role,
 * the {@link Cluster} starts and stops them, and a {@link WorkloadRun} runs the clients and the nemesis. The {@link
 * Findings} turn what has happened into the result.
 */
public final class Session {
    /** The warnings about isolation that this run has printed. */
    private static final RunScope.Key<Set<String>> PRINTED = RunScope.set();

    private final TestPlan givenPlan;
    private final TestPlan plan;
    private final Attempt attempt;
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
        Next next = new Attempt(false, Isolation.of(plan), Optional.empty());
        try {
            while (next instanceof Attempt attempt) {
                Session session = new Session(plan, scenario, attempt, List.of(observers));
                for (SessionObserver observer : observers) {
                    observer.begins(session);
                }
                next = session.runAttempt();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new InterruptedIOException("interrupted during a simulation"));
        }
        return ((Next.Result) next).result();
    }

    private Session(TestPlan given, Optional<Scenario> scenario, Attempt attempt, List<SessionObserver> observers)
            throws IOException {
        this.givenPlan = given;
        this.plan = attempt.hasLeftVirtualTime() ? given.onRealClock() : given;
        this.attempt = attempt;
        this.setup = new SessionSetup(plan, attempt.isolation());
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
        schedule.preemptions().spare(attempt.spared());
        this.workload = plan.workload().create(plan.forWorkload(new Seed(plan.seed()).fork("workload")));
        this.isolation = plan.hasServers() ? setup.isolation.ofServers() : setup.isolation;
        this.nodes = new NodeFactory(plan, loop, schedule, isolation.access());
        setup.usedFiles.ifPresent(nodes::listUsedFilesIn);
        this.findings = new Findings(setup, schedule, workload, isolation, nodes, recorder, warnings, recentLogs);
    }

    /** The time since the session was created, on its clock. */
    public long elapsedNanos() {
        return loop.nowNanos() - startNanos;
    }

    private long historyNanos() {
        return loop.nowNanos() - schedule.originNanos();
    }

    private Next runAttempt() throws IOException, InterruptedException {
        if (plan.clock() == Clock.REAL && TracerProgram.ourProblem().isPresent()) {
            printOnce(Sentences.more(
                    "Virtual time is not possible here.", IsolationWarnings.onRealClock(plan.network())));
        }
        try (recorder) {
            Optional<Attempt> again = runOrRetry();
            return again.isPresent() ? again.get() : new Next.Result(findings.judge());
        } catch (NodeFailure failure) {
            return new Next.Result(findings.endedEarly(failure));
        } finally {
            isolation.exposure(nodes.sockets()).map(Sentences::text).ifPresent(this::printOnce);
        }
    }

    /** Callers discard most results without a store, but the user has to learn that a test was not isolated. */
    private void printOnce(String warning) {
        if (setup.store.isEmpty() && PRINTED.current().add(warning)) {
            System.err.println("Warning: " + Sentences.indented(warning));
        }
    }

    /** The scenario that reproduces this session. See {@link SessionSetup#recordDeliveries}. */
    public Scenario recordScenario(History history) {
        return schedule.recordedScenario(List.of(), history);
    }

    /**
     * The ops and faults of this session as a scenario, without its preemptions. Unlike {@link #recordScenario}, it needs
     * no recorder, so messages may get other delays when it is run.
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

    /**
     * Runs the test, and returns the attempt that has to replace this one, if any. A node that cannot go on ends the
     * event loop with an exception. Only this method decides what follows from that.
     */
    private Optional<Attempt> runOrRetry() throws NodeFailure, IOException, InterruptedException {
        try {
            runPlan();
            return backInVirtualTime();
        } catch (NetworkNeeded e) {
            return Optional.of(attempt.with(isolation.afterRequest(nodes.sockets())));
        } catch (ArchiveWanted e) {
            new JvmArchives(plan, isolation.access()).noteWanted();
            return Optional.of(attempt);
        } catch (SpinningThread e) {
            return Optional.of(attempt.sparing(e.location()));
        } catch (EndlessNodes endless) {
            return Optional.of(onRealClock(endless));
        }
    }

    private Attempt onRealClock(EndlessNodes reason) {
        return new Attempt(true, Isolation.of(plan.onRealClock()), Optional.of(reason));
    }

    /**
     * A node that computed without end in virtual time, and does not answer on the wall clock either, hangs. The test
     * then returns to virtual time, where the hang can be debugged and shrunk.
     */
    private Optional<Attempt> backInVirtualTime() {
        String node = attempt.endless().map(EndlessNodes::node).orElse("");
        boolean isStillEndless = attempt.hasLeftVirtualTime()
                && UnansweredRequests.in(findings.scene()).stream()
                        .anyMatch(silence -> silence.node().equals(node));
        return isStillEndless
                ? Optional.of(new Attempt(false, Isolation.of(givenPlan), attempt.endless()))
                : Optional.empty();
    }

    /** Starts the nodes, runs the workload against them, and stops them. */
    private void runPlan() throws NodeFailure, IOException, InterruptedException {
        nodes.checkPlan();
        if (attempt.hasLeftVirtualTime()) {
            warnings.accept(attempt.endless().orElseThrow().whyReal(recorder));
        }
        if (setup.wantsAllWarnings && !schedule.isScripted()) {
            for (Sentences weakness : plan.workload().selfTest().apply(plan.forWorkload(new Seed(plan.seed())))) {
                warnings.accept(new Warning(Warning.Kind.WEAK_WORKLOAD, "", weakness));
            }
        }
        TestNetwork network = new TestNetwork(plan, loop, schedule);
        Network wire = network.create(findings.messageLog(loop).and(recorder), warnings, this::onStorm);
        network.startMocks(wire, workload);

        created = nodes.create(wire, recorder, warnings);
        Cluster cluster = new Cluster(
                plan,
                loop,
                network.clients(wire, recorder),
                created,
                schedule.initialMembers(),
                warnings,
                new StartSpread(plan));
        if (schedule.hasCrashes()) {
            cluster.clients().watch(created);
        }
        WorkloadRun run = new WorkloadRun(
                workload,
                schedule,
                cluster,
                wire,
                recorder,
                findings.recovery(),
                nodes.mayRunAhead(),
                setup.control,
                setup.undisturbed);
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
        Hangs hangs = new Hangs(run.cluster(), run.recorder());
        boolean isMeasured;
        try {
            isMeasured = runWorkload(run, hangs);
        } catch (NetworkNeeded | ArchiveWanted | SpinningThread e) {
            // Another attempt follows, so it does not matter how the nodes end.
            run.cluster().stop();
            throw e;
        } catch (Throwable e) {
            try {
                stopNodes(run);
            } catch (NodeFailure | RuntimeException | Error later) {
                // A crash explains more than an exception about a missing response, but less than a full heap.
                if (!MemoryErrors.isCauseOf(e)) {
                    throw later;
                }
            }
            throw e;
        }
        run.cluster().warnIfMaelstromWouldHang();
        stopNodes(run);
        if (!isMeasured) {
            measure(run);
        }
    }

    /** Returns whether the test has been measured, which otherwise happens after its nodes have stopped. */
    private boolean runWorkload(WorkloadRun run, Hangs hangs) throws NodeFailure, IOException, InterruptedException {
        try {
            History history = run.execute();
            findings.setHistory(history, run.network().stats());
            recorder.history(history);
            if (!hangs.findSuspects(findings.scene())) {
                return false;
            }
            // What the nodes do while they are watched for longer is not part of the test.
            measure(run);
            findings.addHangs(hangs.confirm());
            return true;
        } catch (NodeFailure e) {
            throw hangs.explain(e);
        } catch (EndlessNodes endless) {
            EndlessNodes e = hangs.explain(endless);
            if (mayUseRealClock()) {
                throw e;
            }
            throw e.failure(recorder, attempt.endless().isEmpty() && nodes.areTraced() && !plan.hasServers());
        }
    }

    /** @throws NodeFailure if a node has crashed */
    private void stopNodes(WorkloadRun run) throws NodeFailure, IOException, InterruptedException {
        List<NodeFailure> crashes = run.cluster().stop();
        if (!crashes.isEmpty()) {
            findings.addCrashes(crashes);
            throw crashes.get(0);
        }
    }

    private void measure(WorkloadRun run) {
        findings.setMeasurements(
                run.cluster().evidence(findings.scene().history(), schedule.originNanos() - startNanos),
                run.network().stats().copy());
    }

    private boolean mayUseRealClock() {
        return setup.mayLeaveVirtualTime
                && attempt.endless().isEmpty()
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
            warnings.accept(new Warning(Warning.Kind.SLOW_NODE, String.valueOf(storm.getMessage())));
        }
    }
}
