package dev.glomers.bench.session;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.LoggedErrors;
import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.explain.SilentNodes;
import dev.glomers.bench.explain.UnknownVerdict;
import dev.glomers.bench.explain.causes.UndoneTasks;
import dev.glomers.bench.explain.causes.ValueFollower;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.FaultTraffic;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.bench.process.tracer.NodeCpu;
import dev.glomers.bench.result.EarlyEnd;
import dev.glomers.bench.result.MessageWarnings;
import dev.glomers.bench.result.StrictFailure;
import dev.glomers.bench.result.TestEvidence;
import dev.glomers.bench.result.TestMetrics;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.NetworkStats;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.workload.Tolerance;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.CrashSafeChecker;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.StatsChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.warning.CheckerWarnings;
import dev.glomers.checkers.warning.ErrorReplies;
import dev.glomers.checkers.warning.HistoryWarnings;
import dev.glomers.checkers.warning.UncheckedAnomalies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects what a {@link Session} observes in one attempt, runs the checkers, and makes the {@link TestResult} with its
 * explanations and warnings.
 */
final class Findings {
    /** Some clients wait only this long for a response. */
    private static final long MIN_EXCUSING_STALL_MILLIS = 1000;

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
    private final Optional<ValueFollower> follower;

    private final MessageWarnings messageWarnings = new MessageWarnings();
    private final List<NodeFailure> crashes = new ArrayList<>();
    private final List<Explanation> observed = new ArrayList<>();
    private Optional<Scene> scene = Optional.empty();
    private TestEvidence evidence = TestEvidence.NONE;
    private NetworkStats messages = new NetworkStats();
    private Optional<MachineLoad> machineLoad = Optional.empty();
    private Optional<Propagation> propagation = Optional.empty();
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
        this.recovery = new Recovery(plan, workload, setup.hasShortRecovery, schedule.isScripted(), this::check);
        this.follower = ValueFollower.of(plan.workload().name()).filter(any -> !plan.hasServers());
    }

    /** Decides with this attempt's checkers whether the final reads are repeated. */
    Recovery recovery() {
        return recovery;
    }

    NetworkLog messageLog(EventLoop loop) {
        NetworkLog warned = warningLog(loop);
        return follower.map(values -> warned.and(values.asLog(loop::nowNanos))).orElse(warned);
    }

    /** Takes the messages of nodes that Maelstrom could run too. */
    private NetworkLog warningLog(EventLoop loop) {
        if (!plan.hasProcesses() || plan.hasServers()) {
            return NetworkLog.NONE;
        }
        return new NetworkLog() {
            @Override
            public void sent(Packet packet) {
                // What a process prints is always parsed. A value from an auxiliary node can be too deep for our
                // parser.
                if (!packet.isSegment()) {
                    packet.parsedMessage().ifPresent(message -> messageWarnings.sent(message, loop.nowNanos()));
                }
            }
        };
    }

    /** Call this after the last op. */
    void setHistory(History history, NetworkStats counted) {
        FaultEffects effects = new FaultEffects(TestScene.of(plan, history), FaultTraffic.of(counted));
        scene = Optional.of(TestScene.of(plan, effects.markedHistory()));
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
        propagation = follower.flatMap(values -> values.propagation(scene()));
        List<Warning> all = new ArrayList<>(warnings.all());
        all.addAll(messageWarnings.onInit());
        all.addAll(HistoryWarnings.onResponses(history));
        if (setup.wantsAllWarnings) {
            all.addAll(LoggedErrors.of(loggedErrors(), Collections.emptySet(), evidence.areServers()));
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
        all.addAll(recovery.warnings());
        recovery.outage().ifPresent(gap -> evidence = evidence.with(gap));
        if (owesService()) {
            evidence = evidence.withStoppedNodes(scene());
        }
        Verdict verdict = withObservations(serverErrors.addTo(withStrictMark(history)));
        if (!schedule.isScripted() && !plan.workload().sendsPairs()) {
            UnsentRequests unsent = new UnsentRequests(workload.rule(), history);
            verdict = unsent.addTo(verdict);
            // A hunt leaves requests out on purpose, and its checklist has them all.
            if (setup.wantsAllWarnings
                    && verdict.validity() == Validity.VALID
                    && plan.faults().timing().isScheduled()) {
                unsent.warning().ifPresent(all::add);
            }
        }
        if (setup.wantsAllWarnings
                && verdict.validity() != Validity.INVALID
                && nodes.exceptions().nodes().isEmpty()) {
            all.addAll(warningsAboutFailedOps(history, all));
            UndoneTasks.inHistory(scene(), messages.servers().sent() == 0 && !evidence.areServers())
                    .ifPresent(all::add);
        }
        List<Explanation> ofVerdict = new ArrayList<>();
        InterruptedWork.of(verdict, history, recentLogs).ifPresent(ofVerdict::add);
        recovery.explanation().ifPresent(ofVerdict::add);
        boolean hasMaelstromsVerdict = hasMaelstromsVerdict();
        if (hasMaelstromsVerdict) {
            all.addAll(takeRemarks(verdict.validity()));
        }
        verdict = new ResultsMap(
                        plan, history, metrics(), all.stream().distinct().toList(), hasMaelstromsVerdict)
                .addTo(verdict);
        if (!hasMaelstromsVerdict) {
            verdict = nodes.addReportsTo(verdict);
        }
        Optional<Sentences> mismatch = workload.client().get().mismatch();
        if (mismatch.isPresent() && restsOnFailedRequests(verdict)) {
            // The workload may be wrong about the response, so nothing shows that the system is.
            return endedEarly(new NodeFailure(new Warning(Warning.Kind.CRASH, "", mismatch.get()), ""));
        }
        observed.addAll(ofVerdict);
        if (!hasMaelstromsVerdict) {
            observed.addAll(nodes.exceptions().explanations());
        }
        if (verdict.validity() == Validity.VALID) {
            evidence.explanation().ifPresent(observed::add);
            if (!schedule.hasScenario() && !hasMaelstromsVerdict) {
                missedFaults().stream()
                        .filter(fault -> !fault.isOnlyNoted())
                        .forEach(fault -> observed.add(Explanation.ofMissedFault(fault.name(), fault.text())));
            }
            if (schedule.isScripted()
                    && setup.warnsOfUnservedRequests
                    && !plan.workload().sendsPairs()) {
                UnservedRequests unserved = new UnservedRequests(
                        scene(), schedule.effectiveScenario().messages());
                verdict = unserved.addTo(verdict);
                if (verdict.validity() == Validity.VALID && setup.wantsAllWarnings) {
                    unserved.warning().or(() -> warningAboutFewOps(history)).ifPresent(all::add);
                }
            }
        }
        return result(Optional.of(evidence.addTo(verdict, plan.workload().isOfMaelstrom())), all, true);
    }

    /** Whether only what Maelstrom looks at decides the test. It has no verdict for servers and for users' workloads. */
    private boolean hasMaelstromsVerdict() {
        return !plan.strict()
                && !plan.faultModel().precedesStrictDefault()
                && plan.workload().isOfMaelstrom()
                && !plan.hasServers()
                && !evidence.areServers();
    }

    /** Takes the consequences from what Maelstrom does not see: hangs, gaps in the evidence, and the nodes' own reports. */
    private List<Warning> takeRemarks(Validity ofCheckers) {
        List<Warning> remarks = new ArrayList<>();
        observed.forEach(hang -> remarks.add(new Warning(Warning.Kind.HANG, hang.node(), hang.text())));
        observed.clear();
        if (ofCheckers == Validity.VALID) {
            remarks.addAll(evidence.remarks());
        }
        // The gaps of a test that fails anyway only help to name its failure.
        if (ofCheckers != Validity.INVALID) {
            evidence = evidence.withoutGaps();
        }
        for (Anomaly report : nodes.addReportsTo(Verdict.of(Validity.VALID)).anomalies()) {
            remarks.add(new Warning(Warning.Kind.NOTE, report.explanation()));
        }
        return remarks;
    }

    /** A client program chooses its nodes itself, and pairs have their own check. A long stall is a fault outside the history. */
    private boolean owesService() {
        return plan.strict()
                && plan.workload().clientService().isEmpty()
                && !plan.workload().sendsPairs()
                && plan.machine().stallMillis() < MIN_EXCUSING_STALL_MILLIS
                && workload.tolerance().onServerError() != Tolerance.OnServerError.IGNORE;
    }

    /** The checkers' verdict, which says if Maelstrom would have accepted the history. */
    private Verdict withStrictMark(History history) {
        Verdict verdict = check(history);
        boolean isRejected = ResultMap.isInvalid(ResultMap.map(verdict.results(), Checks.WORKLOAD));
        if (!isRejected || !plan.strict() || !plan.workload().isOfMaelstrom() || !setup.wantsAllWarnings) {
            return verdict;
        }
        Checker ofMaelstrom = plan.workload()
                .create(WorkloadOptions.forChecker(plan.consistencyModels(), false))
                .checker();
        return new CrashSafeChecker(ofMaelstrom).check(history).validity() == Validity.VALID
                ? StrictFailure.marked(verdict)
                : verdict;
    }

    private Verdict withObservations(Verdict verdict) {
        if (plan.workload().clientProgram().isPresent()
                && workload.tolerance().onServerError() != Tolerance.OnServerError.IGNORE) {
            ProgramOutage outage = new ProgramOutage(scene());
            Verdict judged = TestObservations.addTo(
                    verdict,
                    outage.missingRecovery(workload.tolerance().recoveryLimit()).stream()
                            .toList());
            return TestObservations.addTo(TestObservations.requirePassed(judged, false), outage.unsurvivedFaults());
        }
        return plan.workload().sendsPairs()
                ? TestObservations.requirePassed(
                        TestObservations.addTo(verdict, schedule.observations()), schedule.isScripted())
                : verdict;
    }

    /** A scenario without ops, or with only writes, can show that a crash is gone. It checks no data, though. */
    private Optional<Warning> warningAboutFewOps(History history) {
        List<String> functions = history.clientOps().map(Op::f).distinct().toList();
        if (functions.isEmpty()) {
            return Optional.of(
                    new Warning(Warning.Kind.NOTE, "", "The scenario has no ops, so no response was checked."));
        }
        if (functions.size() > 1 || plan.workload().isOfMaelstrom()) {
            return Optional.empty();
        }
        return Optional.of(new CrashSafeChecker(workload.checker()).check(history))
                .filter(ofWholeTest -> ofWholeTest.validity() == Validity.UNKNOWN)
                .map(unknown -> new Warning(
                        Warning.Kind.NOTE,
                        "",
                        "The scenario has only " + functions.get(0) + " ops. "
                                + Sentences.firstSentence(UnknownVerdict.explain(unknown))));
    }

    /** The last error in each node's log, unless it is an exception that has its own explanation. */
    private SortedMap<String, Panic> loggedErrors() {
        SortedMap<String, Panic> panics = recorder.panics();
        panics.keySet().removeAll(nodes.exceptions().nodes());
        return panics;
    }

    /** Names the errors and the timeouts that the checkers have accepted, unless something else tells of them. */
    private List<Warning> warningsAboutFailedOps(History history, List<Warning> known) {
        List<Warning> found = new ArrayList<>();
        add(found, Warning.Kind.FAILED_REQUESTS, errorReplies(history));
        if (found.isEmpty()
                && observed.isEmpty()
                && workload.client().get().warnings().isEmpty()) {
            LostResponses.warning(history, known).ifPresent(found::add);
        }
        return found;
    }

    /** Clients of servers have their own warnings, and an adapter reports each broken connection as an error. */
    private List<String> errorReplies(History history) {
        boolean areExplained = plan.workload().servers().isPresent()
                || plan.workload().clientProgram().isPresent()
                || (evidence.areServers() && history.hasEffectiveFaults());
        return areExplained
                ? List.of()
                : ErrorReplies.of(history, !plan.workload().isOfMaelstrom());
    }

    /** Whether a kind of request never succeeded, and no anomaly is of another sort than that too few ops did. */
    private static boolean restsOnFailedRequests(Verdict verdict) {
        List<AnomalyKind> kinds =
                verdict.anomalies().stream().map(Anomaly::kind).toList();
        return verdict.validity() == Validity.INVALID
                && kinds.contains(StatsChecker.NEVER_SUCCEEDED)
                && kinds.stream().allMatch(kind -> kind.category() == AnomalyKind.Category.PROGRESS);
    }

    /** The faults of the plan that were not tested. A script has its own faults, and ignores those of the plan. */
    private List<TestedFaults.Missed> missedFaults() {
        // Whether a test of pairs has crashes depends on which pairs its seed takes.
        return schedule.isScripted() || plan.workload().sendsPairs() || evidence.lacksRecovery()
                ? List.of()
                : plan.tested(new FaultEffects(scene(), FaultTraffic.of(messages)))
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
            end.addAnomalies(nodes.addReportsTo(check(scene.get().history())));
        }
        observed.addAll(0, end.explanations());
        observed.addAll(nodes.exceptions().explanations());
        List<Warning> all = new ArrayList<>(warnings.beside(cause));
        if (!crashes.isEmpty()) {
            all.removeAll(warnings.deaths());
        }
        all.addAll(LoggedErrors.of(loggedErrors(), blamedNodes(all), plan.hasServers()));
        isolationWarnings(true).forEach(advice -> all.add(new Warning(Warning.Kind.ISOLATION, "", advice)));
        // A failure without a node, such as a limit of CPU time, need not happen again.
        return result(Optional.empty(), all, !cause.node().isEmpty());
    }

    /** The nodes whose trouble already has an explanation or a warning. */
    private Set<String> blamedNodes(List<Warning> known) {
        Set<String> blamed = new TreeSet<>(evidence.muted());
        observed.forEach(explanation -> blamed.add(explanation.node()));
        known.stream()
                .filter(warning -> warning.kind().canExplainFailure())
                .forEach(warning -> blamed.add(warning.node()));
        return blamed;
    }

    private TestResult result(Optional<Verdict> verdict, List<Warning> all, boolean isDeterministic) {
        TestResult result = new TestResult(
                scene,
                verdict,
                observed,
                all,
                evidence,
                metrics(),
                verdict.isPresent()
                        ? nodes.assertions().reached()
                        : nodes.assertions().reached().ofFaults(),
                Optional.empty(),
                isDeterministic && plan.clock() == Clock.VIRTUAL && wasIsolated(),
                plan.strict());
        if (!result.isValid() || !plan.faultModel().isEarlier()) {
            return result;
        }
        String doubt =
                "This test was saved under an earlier fault model, so its pass may not mean that the bug is fixed."
                        + " To confirm the test, run glomers keep on it with a program that has the bug.";
        return result.with(List.of(), List.of(new Warning(Warning.Kind.NOTE, "", doubt)));
    }

    private TestMetrics metrics() {
        return new TestMetrics(messages, nodes.cpu().totalSeconds(), machineLoad, propagation, List.of());
    }

    private List<Warning> warningsAboutTest(History history) {
        boolean hasFailed = history.clientOps().noneMatch(op -> op.type() == OpType.OK);
        List<Warning> all = new ArrayList<>();
        add(
                all,
                Warning.Kind.ISOLATION,
                isolationWarnings(hasFailed).stream().map(Sentences::text).toList());
        all.addAll(warnings.lateness());
        // A scenario can duplicate messages without a fault.
        if (!schedule.hasScenario()) {
            all.addAll(messageWarnings.in(scene()));
        }
        all.addAll(CheckerWarnings.of(workload.checker(), plan.consistencyModels()));
        add(all, Warning.Kind.NOTE, workload.client().get().warnings());
        add(all, Warning.Kind.NOTE, schedule.warnings());
        add(all, Warning.Kind.DEFERRED_PAIRS, schedule.deferredPairs());
        if (!schedule.isScripted()) {
            add(all, Warning.Kind.IDLE_NODES, evidence.warnings());
        } else {
            // A scenario claims only its own ops. In any other test, missing final reads are a gap in the evidence.
            CheckerWarnings.onFinalReads(history, workload.checker())
                    .ifPresent(gap -> all.add(new Warning(Warning.Kind.NOTE, gap.text())));
        }
        all.addAll(HistoryWarnings.of(history));
        add(
                all,
                Warning.Kind.UNTESTED_FAULT,
                missedFaults().stream()
                        .filter(fault -> !fault.isOnlyNoted())
                        .map(TestedFaults.Missed::text)
                        .toList());
        add(all, Warning.Kind.UNCHECKED_ANOMALY, new UncheckedAnomalies(history, workload.checker()).withFixes());
        MachineLoad load = machineLoad.orElse(null);
        if (load != null && load.isDisturbed()) {
            add(all, Warning.Kind.BUSY_MACHINE, List.of(load.describe()));
        }
        add(
                all,
                Warning.Kind.BUSY_NODE,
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
                .ifPresent(advice -> all.add(advice.withEvidence(Sentences.more(advice.evidence(), call))));
        all.addAll(isolation.refusals(nodes.sockets(), hasFailed, plan.network() == NetworkMode.ISOLATED));
        if (hasFailed) {
            nodes.realClockIsolation().afterFailure().ifPresent(all::add);
        }
        return all;
    }

    private Checker checker() {
        if (plan.workload().sendsPairs()) {
            return Checks.ofRounds(workload.checker(), plan.availability());
        }
        if (schedule.isScripted()) {
            return Checks.ofScenario(workload.checker().ofScenario(), plan.availability(), schedule.holdUps());
        }
        // A hunt's own faults must not make a correct node fail.
        if (hasMaelstromsVerdict() && plan.faults().timing().isScheduled()) {
            return Checks.ofMaelstrom(workload.checker(), plan.availability());
        }
        return plan.workload().isOfMaelstrom()
                ? Checks.all(workload.checker(), plan.availability())
                : Checks.allowingRefusals(workload.checker(), plan.availability());
    }
}
