package dev.glomers.bench.session;

import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.RealTimeEventLoop;
import dev.glomers.bench.process.load.LoadMonitor;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.process.os.OneCore;
import dev.glomers.bench.process.tracer.NetworkNeeded;
import dev.glomers.bench.process.tracer.NodeCpu;
import dev.glomers.bench.races.Preemptions;
import dev.glomers.bench.random.Seed;
import dev.glomers.bench.scenario.DeliveryRecorder;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.bench.workload.Workload;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.remark.Remarks;
import dev.glomers.checkers.remark.UncheckedAnomalies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Executes one attempt at a {@link TestPlan}, and judges the history. The nodes, the network and the clients share one
 * event loop. If the attempt shows that the test needs another {@link Isolation}, it ends with a {@link Restart}.
 *
 * <p>The {@link Schedule} decides the operations and faults, the {@link NodeFactory} creates the nodes of each role,
 * the {@link Cluster} starts and stops them, and a {@link WorkloadRun} runs the clients and the nemesis.
 */
public final class Session {
    /** How long the nodes have to recover from all faults before the final ops. */
    public static final int RECOVERY_SECONDS = 10;

    private final TestPlan plan;
    private final EventLoop loop;
    private final long startNanos;
    private final Workload workload;
    private final Schedule schedule;
    private final Isolation isolation;
    private final NodeFactory nodes;

    private final List<Warning> earlierWarnings = new ArrayList<>();
    private TestEvidence evidence = TestEvidence.NONE;
    private Map<String, TestNode> created = new LinkedHashMap<>();
    private boolean mayLeaveVirtualTime;

    /** The scenario has all ops and faults. If it is empty or only has rules for messages, they are random. */
    public Session(
            TestPlan plan, Optional<Scenario> scenario, Optional<DeliveryRecorder> deliveries, Isolation isolation) {
        this(plan, scenario, deliveries, isolation, Optional.empty());
    }

    /** With a driver, which decides the ops and faults, the scenario must be present. */
    public Session(
            TestPlan plan,
            Optional<Scenario> scenario,
            Optional<DeliveryRecorder> deliveries,
            Isolation isolation,
            Optional<Driver> driver) {
        this(
                plan,
                scenario,
                deliveries,
                isolation,
                driver,
                plan.clock() == Clock.VIRTUAL ? new VirtualEventLoop() : new RealTimeEventLoop());
    }

    /** Runs on the caller's event loop, which must be in virtual time, so that the caller can stop between tasks. */
    public Session(TestPlan plan, Optional<Scenario> scenario, Isolation isolation, EventLoop loop) {
        this(plan, scenario, Optional.empty(), isolation, Optional.empty(), loop);
    }

    private Session(
            TestPlan plan,
            Optional<Scenario> scenario,
            Optional<DeliveryRecorder> deliveries,
            Isolation isolation,
            Optional<Driver> driver,
            EventLoop loop) {
        this.plan = plan;
        this.loop = loop;
        this.startNanos = loop.nowNanos();
        this.schedule = new Schedule(plan, loop, scenario, deliveries, driver);
        this.workload = plan.workload().create(plan.forWorkload(new Seed(plan.seed()).fork("workload")));
        this.isolation = plan.hasServers() ? isolation.ofServers() : isolation;
        this.nodes = new NodeFactory(plan, loop, schedule, this.isolation.access());
    }

    /** The version of the bench, or {@code development} where the classes are not in a jar. */
    public static String version() {
        return Objects.requireNonNullElse(Session.class.getPackage().getImplementationVersion(), "development");
    }

    /**
     * Lets {@link #play} end with {@link EndlessNodes}, so that the caller can try again on the wall clock, unless the
     * nodes need their isolation.
     */
    public void leaveVirtualTime() {
        mayLeaveVirtualTime = !plan.hasServers();
    }

    /** Adds a warning that explains how the test is run. It comes before all other warnings. */
    public void warn(Warning warning) {
        earlierWarnings.add(warning);
    }

    /** The time since the session was created, on its clock. */
    public long elapsedNanos() {
        return loop.nowNanos() - startNanos;
    }

    /** Runs the test, and returns only whether it is valid, which is faster. */
    public boolean isValid(SessionRecorder recorder) throws NodeFailure, IOException, InterruptedException {
        return checker().check(run(recorder).history()).validity() == Validity.VALID
                && assertions().hold()
                && nodes.races().isEmpty()
                && evidence.gaps().isEmpty();
    }

    /** Starts the nodes, runs the workload against them, and stops them. */
    public SessionResult play(SessionRecorder recorder) throws NodeFailure, IOException, InterruptedException {
        if (!schedule.isScripted()) {
            for (Advice weakness : plan.workload().selfTest().apply(plan.forWorkload(new Seed(plan.seed())))) {
                warn(new Warning(Warning.Kind.WEAK_WORKLOAD, "", weakness));
            }
        }
        SessionResult result = run(recorder);
        return new SessionResult(
                result.history(),
                result.stats(),
                result.conditions(),
                result.nodeCpu(),
                result.aboutNodes(),
                warningsAboutTest(result));
    }

    private List<Warning> warningsAboutTest(SessionResult result) {
        History history = result.history();
        boolean hasFailed = history.clientOps().noneMatch(op -> op.type() == OpType.OK);
        List<Warning> all = new ArrayList<>();
        add(
                all,
                Warning.Kind.ISOLATION,
                isolationWarnings(hasFailed).stream().map(Advice::text).toList());
        all.addAll(result.aboutTest());
        add(all, Warning.Kind.REMARK, workload.checker().warnings());

        add(all, Warning.Kind.REMARK, workload.client().get().warnings());
        add(all, Warning.Kind.REMARK, schedule.warnings());
        if (!schedule.isScripted()) {
            add(all, Warning.Kind.IDLE_NODES, evidence.warnings());
        }
        Set<String> faults = new LinkedHashSet<>(plan.faults().labels());
        add(all, Warning.Kind.REMARK, Remarks.of(history, faults, plan.nodes().size()));
        add(all, Warning.Kind.UNCHECKED_ANOMALY, new UncheckedAnomalies(history, workload.checker()).withFixes());
        MachineLoad load = result.conditions().orElse(null);
        if (load != null && load.isDisturbed()) {
            add(all, Warning.Kind.BUSY_MACHINE, List.of(load.describe()));
        }
        add(
                all,
                Warning.Kind.NODE_CPU,
                NodeCpu.warning(result.nodeCpu().busiestSecond()).stream().toList());
        return all;
    }

    private static void add(List<Warning> warnings, Warning.Kind kind, List<String> sentences) {
        sentences.forEach(sentence -> warnings.add(new Warning(kind, "", sentence)));
    }

    /**
     * The warning that the nodes could reach programs outside the test, if they could. Call this after the session has
     * ended.
     */
    public Optional<Advice> exposure() {
        return isolation.exposure(nodes.sockets());
    }

    /** Whether no node can have reached a program outside the test. Call this after the session has ended. */
    public boolean wasIsolated() {
        boolean hasLookedOutside =
                !nodes.sockets().outside().isEmpty() || nodes.sockets().isInRealTime();
        return !hasLookedOutside || exposure().isEmpty();
    }

    /** What the nodes reached outside the test, or tried to. After a {@link NodeFailure}, that may be its cause. */
    public List<Advice> isolationWarnings(boolean hasFailed) {
        List<Advice> warnings = new ArrayList<>();
        String call = nodes.sockets().realTimeCall();
        exposure()
                .ifPresent(advice ->
                        warnings.add(new Advice(advice.cause(), advice.fix(), Advice.more(advice.evidence(), call))));
        warnings.addAll(isolation.refusals(nodes.sockets(), hasFailed, plan.network() == NetworkMode.ISOLATED));
        return warnings;
    }

    /** The scenario that reproduces this session. The session must have a recorder of the deliveries. */
    public Scenario recordScenario(List<String> flags, History history) {
        return schedule.recordedScenario(flags, history);
    }

    /**
     * The ops and faults of this session as a scenario, without its preemptions. Unlike {@link #recordScenario}, it needs
     * no recorder, so messages may get other delays when it is played.
     */
    public Scenario script(History history) {
        return schedule.script(history);
    }

    public Verdict judge(SessionResult result) {
        Verdict verdict = nodes.races().addTo(assertions().addTo(result.judge(plan, checker())));
        return evidence.addTo(verdict, plan.workload().isOfMaelstrom());
    }

    /** What the test lacks to support a valid verdict. Call this after {@link #play}. */
    public TestEvidence evidence() {
        return evidence;
    }

    /** Whether a node was muted. Its missing messages then say nothing about its code. */
    public boolean hasMutedNodes() {
        return !evidence.muted().isEmpty();
    }

    private Checker checker() {
        if (schedule.isScripted()) {
            return Checks.ofScenario(workload.checker().ofScenario(), plan.availability());
        }
        return plan.workload().isOfMaelstrom()
                ? Checks.all(workload.checker(), plan.availability())
                : Checks.allowingRefusals(workload.checker(), plan.availability());
    }

    /** The scenario without what had no effect. Call this after {@link #play}, and only with a scenario. */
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

    public Assertions assertions() {
        return nodes.assertions();
    }

    private SessionResult run(SessionRecorder recorder) throws NodeFailure, IOException, InterruptedException {
        SessionResult result;
        try {
            result = attempt(recorder);
        } catch (NetworkNeeded e) {
            throw new Restart(isolation.afterRequest(nodes.sockets()));
        } catch (NodeFailure | EndlessNodes e) {
            restartIfNeeded();
            throw e;
        }
        restartIfNeeded();
        return result;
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
        throw new Restart(next.get());
    }

    private SessionResult attempt(SessionRecorder recorder) throws NodeFailure, IOException, InterruptedException {
        nodes.checkPlan();
        NodeWarnings warnings = new NodeWarnings(recorder, this::elapsedNanos);
        earlierWarnings.forEach(warnings);
        TestNetwork network = new TestNetwork(plan, loop, schedule);
        Network wire = network.create(recorder, warnings, storm -> onStorm(storm, warnings));
        network.startMocks(wire, workload);

        created = nodes.create(wire, recorder, warnings);
        Cluster cluster = new Cluster(plan, loop, network.clients(wire), created, schedule.initialMembers(), warnings);
        WorkloadRun run = new WorkloadRun(workload, schedule, cluster, wire, recorder, nodes.mayRunAhead());
        Optional<MachineLoad> conditions = Optional.empty();
        History history;
        if (loop instanceof RealTimeEventLoop realTime) {
            try (LoadMonitor loadMonitor = LoadMonitor.watch(LoadMonitor.Helpers.NONE)) {
                history = runAndStop(run);
                conditions = Optional.of(loadMonitor.conditions().withClockLag(realTime.lagMillis()));
            }
        } else {
            history = runInVirtualTime(run);
        }
        evidence = cluster.evidence(history, schedule.originNanos() - startNanos);
        return new SessionResult(history, wire.stats(), conditions, nodes.cpu(), warnings.all(), warnings.lateness());
    }

    private History runInVirtualTime(WorkloadRun run) throws NodeFailure, IOException, InterruptedException {
        Optional<OneCore> core = nodes.areTraced() ? Optional.of(OneCore.take()) : Optional.empty();
        try (nodes) {
            nodes.writeHosts();
            return runAndStop(run);
        } finally {
            core.ifPresent(OneCore::close);
        }
    }

    private History runAndStop(WorkloadRun run) throws NodeFailure, IOException, InterruptedException {
        boolean isLastAttempt = true;
        Hangs hangs = new Hangs(run.cluster(), run.recorder());
        try {
            History history = run.execute();
            run.recorder().history(history);
            hangs.report(history);
            return history;
        } catch (NodeFailure e) {
            throw hangs.explain(e);
        } catch (NetworkNeeded e) {
            isLastAttempt = false;
            throw e;
        } catch (EndlessNodes endless) {
            EndlessNodes e = hangs.explain(endless);
            if (mayUseRealClock()) {
                throw e;
            }
            throw e.failure(nodes.areTraced() && !plan.hasServers() && plan.network() != NetworkMode.ISOLATED);
        } finally {
            Optional<NodeFailure> crash = run.cluster().stop();
            if (crash.isPresent() && isLastAttempt) {
                // The crash explains more than an exception about a missing response.
                throw crash.get();
            }
        }
    }

    private boolean mayUseRealClock() {
        return nodes.areTraced() && mayLeaveVirtualTime && isolation.allowsRealClock(nodes.sockets());
    }

    private void onStorm(EndlessNodes storm, NodeWarnings warnings) {
        if (mayUseRealClock()) {
            throw storm;
        }
        if (nodes.areTraced()) {
            warnings.accept("", String.valueOf(storm.getMessage()));
        }
    }
}
