package dev.glomers.bench.session;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.LoggedErrors;
import dev.glomers.bench.explain.SilentNodes;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.process.tracer.NodeCpu;
import dev.glomers.bench.sim.NetworkStats;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.workload.Workload;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.StatsChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.warning.HistoryWarnings;
import dev.glomers.checkers.warning.UncheckedAnomalies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects what a {@link Session} observes in one attempt, runs the checkers, and makes the {@link TestResult} with its
 * explanations and warnings.
 */
final class Findings {
    private final TestPlan plan;
    private final SessionSetup setup;
    private final Schedule schedule;
    private final Workload workload;
    private final Isolation isolation;
    private final NodeFactory nodes;
    private final SessionRecorder recorder;
    private final NodeWarnings warnings;
    private final RecentLogs recentLogs;
    private final Recovery recovery;

    private final List<NodeFailure> crashes = new ArrayList<>();
    private final List<Explanation> observed = new ArrayList<>();
    private Optional<Scene> scene = Optional.empty();
    private TestEvidence evidence = TestEvidence.NONE;
    private NetworkStats messages = new NetworkStats();
    private Optional<MachineLoad> machineLoad = Optional.empty();
    private @Nullable Checked lastChecked;

    private record Checked(History history, Verdict verdict) {}

    Findings(
            SessionSetup setup,
            Schedule schedule,
            Workload workload,
            Isolation isolation,
            NodeFactory nodes,
            SessionRecorder recorder,
            NodeWarnings warnings,
            RecentLogs recentLogs) {
        this.plan = setup.plan();
        this.setup = setup;
        this.schedule = schedule;
        this.workload = workload;
        this.isolation = isolation;
        this.nodes = nodes;
        this.recorder = recorder;
        this.warnings = warnings;
        this.recentLogs = recentLogs;
        this.recovery = new Recovery(plan, workload, setup.hasShortRecovery, this::check);
    }

    /** Decides with this attempt's checkers whether the final reads are repeated. */
    Recovery recovery() {
        return recovery;
    }

    /** Call this after the last op. */
    void setHistory(History history) {
        scene = Optional.of(TestScene.of(plan, history));
    }

    /** The history with its nodes and clients. Requires {@link #setHistory}. */
    Scene scene() {
        return scene.orElseThrow();
    }

    void setMeasurements(TestEvidence found, NetworkStats counted) {
        evidence = found;
        messages = counted;
    }

    void setMachineLoad(MachineLoad load) {
        machineLoad = Optional.of(load);
    }

    void addHangs(List<Explanation> hangs) {
        observed.addAll(hangs);
    }

    void addCrashes(List<NodeFailure> found) {
        crashes.addAll(found);
    }

    /** The result of an attempt that has run to its end. */
    TestResult judge() throws IOException {
        History history = scene().history();
        recorder.checkingBegins(scene());
        List<Warning> all = new ArrayList<>(warnings.all());
        if (setup.wantsAllWarnings) {
            all.addAll(LoggedErrors.of(recorder.panics(), Collections.emptySet(), evidence.areServers()));
            Set<String> blamed = blamedNodes(all);
            blamed.addAll(recorder.panics().keySet());
            all.addAll(SilentNodes.of(scene(), blamed, true, evidence.areServers()));
            all.addAll(warningsAboutTest(history));
        }
        ServerErrors serverErrors = new ServerErrors(
                history,
                recovery.lastingErrors(),
                recentLogs,
                workload.tolerance().onServerError());
        all.addAll(serverErrors.warnings());
        recovery.warning().ifPresent(all::add);
        Verdict verdict = serverErrors.addTo(check(history));
        List<Explanation> ofVerdict = new ArrayList<>();
        InterruptedWork.of(verdict, history, recentLogs).ifPresent(ofVerdict::add);
        recovery.explanation().ifPresent(ofVerdict::add);
        verdict = new ResultsMap(plan, history, metrics(), all).addTo(verdict);
        verdict = nodes.races().addTo(nodes.assertions().addTo(verdict));
        Optional<Sentences> mismatch = workload.client().get().mismatch();
        if (mismatch.isPresent() && restsOnFailedRequests(verdict)) {
            // The workload may be wrong about the response, so nothing shows that the system is.
            return endedEarly(new NodeFailure(new Warning(Warning.Kind.CRASH, "", mismatch.get()), ""));
        }
        observed.addAll(ofVerdict);
        if (verdict.validity() == Validity.VALID) {
            evidence.explanation().ifPresent(observed::add);
            if (!schedule.hasScenario()) {
                missedFaults(history).forEach(fault -> observed.add(Explanation.of(fault)));
            }
            if (schedule.isScripted() && setup.wantsAllWarnings && setup.warnsOfUnservedRequests) {
                UnservedRequests.warning(scene()).ifPresent(all::add);
            }
        }
        return result(Optional.of(evidence.addTo(verdict, plan.workload().isOfMaelstrom())), all, true);
    }

    /** Whether a kind of request never succeeded, and no anomaly is of another sort than that too few ops did. */
    private static boolean restsOnFailedRequests(Verdict verdict) {
        List<AnomalyKind> kinds =
                verdict.anomalies().stream().map(Anomaly::kind).toList();
        return verdict.validity() == Validity.INVALID
                && kinds.contains(StatsChecker.NEVER_SUCCEEDED)
                && kinds.stream().allMatch(kind -> kind.category() == AnomalyKind.Category.PROGRESS);
    }

    /** The faults of the plan that affected no node. A script has its own faults, and ignores those of the plan. */
    private List<FaultEffects.Missed> missedFaults(History history) {
        return schedule.isScripted()
                ? List.of()
                : new FaultEffects(history)
                        .missed(plan.faults().labels(), plan.nodes().size());
    }

    /** The recovery has usually checked the same history already. */
    private Verdict check(History history) {
        if (lastChecked == null || lastChecked.history != history) {
            // A client that is a program chooses the node of each op itself.
            boolean isOfProgram = plan.workload().clientService().isPresent();
            lastChecked =
                    new Checked(history, checker().check(isOfProgram ? history : history.withClients(plan.clients())));
        }
        return lastChecked.verdict;
    }

    /** The result of an attempt that a node has ended. */
    TestResult endedEarly(NodeFailure failure) {
        Warning cause = failure.warning();
        EarlyEnd end = new EarlyEnd(plan);
        end.add(failure);
        crashes.forEach(end::add);
        if (!crashes.isEmpty() && scene.isPresent()) {
            end.addAnomalies(nodes.races()
                    .addTo(nodes.assertions().addTo(check(scene.get().history()))));
        }
        observed.addAll(0, end.explanations());
        List<Warning> all = new ArrayList<>(warnings.beside(cause));
        all.addAll(LoggedErrors.of(recorder.panics(), blamedNodes(all), plan.hasServers()));
        isolationWarnings(true).forEach(advice -> all.add(new Warning(Warning.Kind.ISOLATION, "", advice)));
        // A failure without a node, such as a limit of CPU time, need not happen again.
        return result(Optional.empty(), all, !cause.node().isEmpty());
    }

    /** The nodes whose trouble already has an explanation or a warning. */
    private Set<String> blamedNodes(List<Warning> known) {
        Set<String> blamed = new TreeSet<>(evidence.muted());
        observed.forEach(explanation -> blamed.add(explanation.node()));
        known.stream()
                .filter(warning -> warning.kind().compareTo(Warning.Kind.OTHER) < 0)
                .forEach(warning -> blamed.add(warning.node()));
        return blamed;
    }

    private TestResult result(Optional<Verdict> verdict, List<Warning> all, boolean isDeterministic) {
        return new TestResult(
                scene,
                verdict,
                observed,
                all,
                evidence,
                metrics(),
                verdict.isPresent() ? nodes.assertions().reached() : AssertionCoverage.NONE,
                Optional.empty(),
                isDeterministic && plan.clock() == Clock.VIRTUAL && wasIsolated());
    }

    private TestMetrics metrics() {
        return new TestMetrics(messages, nodes.cpu().totalSeconds(), machineLoad, List.of());
    }

    private List<Warning> warningsAboutTest(History history) {
        boolean hasFailed = history.clientOps().noneMatch(op -> op.type() == OpType.OK);
        List<Warning> all = new ArrayList<>();
        add(
                all,
                Warning.Kind.ISOLATION,
                isolationWarnings(hasFailed).stream().map(Sentences::text).toList());
        all.addAll(warnings.lateness());
        add(all, Warning.Kind.REMARK, workload.checker().warnings());
        add(all, Warning.Kind.REMARK, workload.client().get().warnings());
        add(all, Warning.Kind.REMARK, schedule.warnings());
        if (!schedule.isScripted()) {
            add(all, Warning.Kind.IDLE_NODES, evidence.warnings());
        }
        add(all, Warning.Kind.REMARK, HistoryWarnings.of(history));
        add(
                all,
                Warning.Kind.REMARK,
                missedFaults(history).stream().map(FaultEffects.Missed::text).toList());
        add(all, Warning.Kind.UNCHECKED_ANOMALY, new UncheckedAnomalies(history, workload.checker()).withFixes());
        MachineLoad load = machineLoad.orElse(null);
        if (load != null && load.isDisturbed()) {
            add(all, Warning.Kind.BUSY_MACHINE, List.of(load.describe()));
        }
        add(
                all,
                Warning.Kind.NODE_CPU,
                NodeCpu.warning(nodes.cpu().busiestSecond()).stream().toList());
        return all;
    }

    private static void add(List<Warning> warnings, Warning.Kind kind, List<String> sentences) {
        sentences.forEach(sentence -> warnings.add(new Warning(kind, "", sentence)));
    }

    /** Whether no node can have reached a program outside the test. */
    private boolean wasIsolated() {
        boolean hasLookedOutside =
                !nodes.sockets().outside().isEmpty() || nodes.sockets().isInRealTime();
        return !hasLookedOutside || isolation.exposure(nodes.sockets()).isEmpty();
    }

    /** What the nodes reached outside the test, or tried to. After a {@link NodeFailure}, that may be its cause. */
    private List<Sentences> isolationWarnings(boolean hasFailed) {
        List<Sentences> all = new ArrayList<>();
        String call = nodes.sockets().realTimeCall();
        isolation
                .exposure(nodes.sockets())
                .ifPresent(advice ->
                        all.add(new Sentences(advice.cause(), advice.fix(), Sentences.more(advice.evidence(), call))));
        all.addAll(isolation.refusals(nodes.sockets(), hasFailed, plan.network() == NetworkMode.ISOLATED));
        return all;
    }

    private Checker checker() {
        if (schedule.isScripted()) {
            return Checks.ofScenario(workload.checker().ofScenario(), plan.availability());
        }
        return plan.workload().isOfMaelstrom()
                ? Checks.all(workload.checker(), plan.availability())
                : Checks.allowingRefusals(workload.checker(), plan.availability());
    }
}
