package dev.glomers.bench.result;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.check.evidence.TestChecks;
import dev.glomers.bench.check.evidence.VerdictBasis;
import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Explanation.Kind;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.explain.VerdictText;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.FaultTraffic;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.MissingEvidence;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.StatsChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.evidence.BlamedOps;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that is known about a test after it has ended, whichever harness ran it. The components are facts. The
 * {@link #status} and the {@link #explanations} follow from them here, and nowhere else.
 *
 * @param scene the history with its nodes and clients; empty if the test ended before its last operation
 * @param verdict as in results.edn; empty if nothing was checked. A test with a valid verdict can still fail
 * @param observed what the harness saw beside the verdict, such as a crash, a hang or missing evidence
 * @param warnings what else deserves attention. Those that have a consequence also appear in {@code observed}
 * @param basis what a valid verdict rests on; empty for a test without a store
 * @param isReplayable whether the seed should reproduce the test, and a second run cannot repeat an effect on a
 *     program outside the test
 * @param isStrict whether the test has the strict checks, without which few warnings have a consequence
 */
public record TestResult(
        Optional<Scene> scene,
        Optional<Verdict> verdict,
        List<Explanation> observed,
        List<Warning> warnings,
        TestEvidence evidence,
        TestMetrics metrics,
        AssertionCoverage coverage,
        Optional<VerdictBasis> basis,
        boolean isReplayable,
        boolean isStrict) {
    private static final int MAX_LIKELY_CAUSES = 2;

    public TestResult {
        boolean isTraced = observed.stream().anyMatch(each -> each.kind() == Kind.TRACE);
        warnings = warnings.stream()
                .map(warning -> isTraced ? LikelyCauses.asRemark(warning) : warning)
                .distinct()
                .toList();
        if (verdict.isPresent()) {
            if (isStrict) {
                verdict = Optional.of(LateResponders.excuse(verdict.get(), evidence, scene));
            }
            Validity validity = verdict.get().validity();
            observed = validity == Validity.VALID && LateResponders.explainGaps(evidence, scene)
                    ? withViolations(observed, warnings, isStrict)
                    : Consequences.addTo(observed, warnings, validity, isStrict);
        }
        observed = observed.stream()
                .sorted(Comparator.comparing(Explanation::kind))
                .toList();
        if (observed.stream().anyMatch(each -> each.kind() == Kind.VIOLATION || each.kind() == Kind.DOUBT)) {
            basis = Optional.empty();
        }
    }

    /** A gap for which the nodes are not to blame leaves the test unknown, but it must not hide a violation. */
    private static List<Explanation> withViolations(
            List<Explanation> observed, List<Warning> warnings, boolean isStrict) {
        List<Explanation> gaps = observed.stream()
                .filter(each -> each.kind() == Kind.MISSING_EVIDENCE)
                .toList();
        List<Explanation> others = new ArrayList<>(observed);
        others.removeAll(gaps);
        return Stream.concat(gaps.stream(), Consequences.addTo(others, warnings, Validity.UNKNOWN, isStrict).stream())
                .toList();
    }

    /** What is known of a test whose history was never checked. */
    public static TestResult unchecked(Optional<Scene> scene, List<Warning> warnings) {
        return new TestResult(
                scene,
                Optional.empty(),
                List.of(),
                warnings,
                TestEvidence.NONE,
                TestMetrics.NONE,
                AssertionCoverage.NONE,
                Optional.empty(),
                false,
                true);
    }

    public Status status() {
        if (has(Kind.CRASH) || has(Kind.LATE_START)) {
            return Status.CRASHED;
        }
        // A hang explains missing responses, but not wrong ones.
        if (has(Kind.HANG) && anomalies().stream().allMatch(TestResult::isMissingResponse)) {
            return Status.HUNG;
        }
        if (has(Kind.VIOLATION)) {
            return Status.INVALID;
        }
        return switch (validity()) {
            case INVALID -> Status.INVALID;
            case UNKNOWN -> Status.UNKNOWN;
            case VALID -> observedIn(Kind.MISSING_EVIDENCE, Kind.DOUBT).isEmpty() ? Status.VALID : Status.UNKNOWN;
        };
    }

    private static boolean isMissingResponse(Anomaly anomaly) {
        return anomaly.kind().category() == AnomalyKind.Category.PROGRESS;
    }

    public boolean isValid() {
        return status() == Status.VALID;
    }

    /** Whether the test is valid, or undecided only because it has shown too little. */
    public boolean hasFoundNothing() {
        return validity() == Validity.VALID && observed.equals(observedIn(Kind.MISSED_FAULT, Kind.DOUBT));
    }

    /** Whether the test is valid, or would be valid if all requested faults had been tested. */
    public boolean lacksOnlyFaults() {
        return hasFoundNothing() && !has(Kind.DOUBT);
    }

    /** Whether the workload's checks accept the history, and nothing is wrong but that some kinds of ops may never have succeeded. */
    public boolean lacksOnlySuccesses() {
        return isAcceptedByWorkload()
                && evidence.gaps().isEmpty()
                && observedIn(Kind.CRASH, Kind.MISSING_EVIDENCE).isEmpty()
                && anomalies().stream().allMatch(anomaly -> anomaly.kind().equals(StatsChecker.NEVER_SUCCEEDED));
    }

    /** Whether those checkers accept the history that Maelstrom has too. The test can fail all the same. */
    public boolean isAcceptedByMaelstrom() {
        return (isAcceptedByWorkload() || failsOnlyStrictChecks())
                && Stream.of(Checks.STATS, Checks.AVAILABILITY).allMatch(this::isAcceptedBy);
    }

    /** Whether the workload's checker rejects the history, and would accept it without the strict checks. */
    public boolean failsOnlyStrictChecks() {
        return verdict.filter(known -> StrictFailure.isIn(known.results())).isPresent();
    }

    private boolean isAcceptedByWorkload() {
        return isAcceptedBy(Checks.WORKLOAD);
    }

    private boolean isAcceptedBy(String checker) {
        return verdict.filter(known -> Boolean.TRUE.equals(Edn.at(known.results(), checker, "valid?")))
                .isPresent();
    }

    /** False if the test is unknown because faults left the clients no chance, so that it says nothing about the nodes. */
    public boolean hasGrounds() {
        Object ofStats = verdict.map(known -> Edn.at(known.results(), Checks.STATS, "valid?"))
                .orElse(null);
        return status() != Status.UNKNOWN || !Validity.UNKNOWN.toEdn().equals(ofStats);
    }

    /** Whether the test is unknown only because too little has happened in it, by chance or because of its faults. */
    public boolean lacksEvidence() {
        if (lastingGap().isPresent()) {
            return false;
        }
        return !hasGrounds()
                || hasExcusedGap()
                || (status() == Status.UNKNOWN
                        && !has(Kind.MISSING_EVIDENCE)
                        && verdict.filter(MissingEvidence::explains).isPresent());
    }

    /**
     * Whether the test is unknown because its nodes did not serve: they stayed dead, never worked, or were muted for a
     * mistake of their own. Any other unknown test has had bad luck, or was too hard for its checkers.
     */
    public boolean areNodesToBlame() {
        return status() == Status.UNKNOWN
                && !hasExcusedGap()
                && (lastingGap().isPresent() || (has(Kind.MISSING_EVIDENCE) && hasGrounds()) || hasDeadNode());
    }

    /** Whether the test is unknown only because nodes were muted for responses that a fault had made late. */
    boolean hasExcusedGap() {
        return status() == Status.UNKNOWN && LateResponders.explainGaps(evidence, scene);
    }

    /** If all nodes stay dead, the only gap is that of the final reads, which a high latency can cause too. */
    private boolean hasDeadNode() {
        return !evidence.gaps().isEmpty()
                && !evidence.areServers()
                && evidence.muted().isEmpty()
                && scene.flatMap(known -> new DeadNodes(known, known.nodes()).gap())
                        .isPresent();
    }

    /** A gap in the evidence for which faults and load are no excuse, since they had ended by then or cannot cause it. */
    public Optional<EvidenceGap> lastingGap() {
        return evidence.gaps().stream().filter(this::isLasting).max(Comparator.comparing(EvidenceGap::kind));
    }

    private boolean isLasting(EvidenceGap gap) {
        return switch (gap.kind()) {
            case ABSENT_NODES, SILENT_NODES -> false;
            case MUTED_NODES -> true;
            // A node is also muted for a late response.
            case STOPPED_NODES, NO_RECOVERY -> evidence.muted().isEmpty();
            case NO_FINAL_READ ->
                evidence.muted().isEmpty()
                        && scene.filter(TestResult::mayBeSlow).isEmpty();
        };
    }

    /** Latencies do not end with the faults, and a read of one of Maelstrom's workloads may need more hops than fit into its timeout. */
    private static boolean mayBeSlow(Scene scene) {
        return TestChecks.ofMaelstrom(scene.name()).isPresent() && FinalReads.haveTimedOut(scene);
    }

    /** The gap that names the failure of a system which has not come back after faults, and has given no wrong response. */
    Optional<EvidenceGap> outage() {
        boolean hasOtherFailure =
                anomalies().stream().anyMatch(anomaly -> !anomaly.kind().equals(StatsChecker.NEVER_SUCCEEDED));
        return hasOtherFailure
                        || !observedIn(Kind.CRASH, Kind.MISSING_EVIDENCE).isEmpty()
                        || !historyOrEmpty().hasEffectiveFaults()
                ? Optional.empty()
                : lastingGap()
                        .filter(gap -> gap.kind() != EvidenceGap.Kind.MUTED_NODES
                                && gap.kind() != EvidenceGap.Kind.STOPPED_NODES);
    }

    /** What the workload has reported about single requests and pairs. */
    public List<Observation> observations() {
        return verdict.map(known -> Observation.allIn(Edn.at(known.results(), Checks.WORKLOAD)))
                .orElse(List.of());
    }

    /** Why the test is not valid, the most important reason first. Empty for a valid test. */
    public List<Explanation> explanations() {
        if (isValid()) {
            return List.of();
        }
        List<Explanation> all = new ArrayList<>(observedIn(Kind.CRASH, Kind.VERDICT));
        List<Explanation> causes = new ArrayList<>(observedIn(Kind.CAUSE, Kind.CAUSE));
        if (!hasFoundNothing() && verdict.isPresent() && !has(Kind.VIOLATION)) {
            causes.addAll(
                    0,
                    LikelyCauses.of(
                            first(Kind.TRACE),
                            mainWarning(),
                            VerdictText.hasNoServerMessages(verdict.get().results())));
        }
        if (status() == Status.UNKNOWN
                && has(Kind.MISSING_EVIDENCE)
                && (has(Kind.TRACE) || !evidence.muted().isEmpty())) {
            // The missing evidence is only the effect of the traced mistake, or of that for which a node was muted.
            all.addAll(0, causes.stream().limit(1).toList());
        }
        if (verdict.isPresent() && !has(Kind.MISSING_EVIDENCE)) {
            // The likeliest causes stand between the checkers' summary and their details.
            List<String> likely = causes.stream()
                    .limit(MAX_LIKELY_CAUSES)
                    .map(Explanation::text)
                    .toList();
            for (String text : has(Kind.TRACE)
                    ? VerdictText.ofTraced(verdict.get(), scene, likely)
                    : VerdictText.of(verdict.get(), scene, likely, evidence.areServers())) {
                all.add(Stream.concat(causes.stream(), observed.stream())
                        .filter(cause -> cause.text().equals(text))
                        .findFirst()
                        .orElse(new Explanation(Kind.VERDICT, text)));
            }
        }
        // A check that needs final reads has said so already.
        outage().filter(gap -> isAcceptedByWorkload() || gap.kind() == EvidenceGap.Kind.NO_RECOVERY)
                .ifPresent(gap -> all.add(0, new Explanation(Kind.VERDICT, gap.sentence())));
        all.addAll(causes);
        all.addAll(observedIn(Kind.PICTURE, Kind.STORY));
        return all.stream().distinct().toList();
    }

    /** The explanation of one of the test's failures. Empty if it has none of its own, as a missed limit. */
    public Optional<String> explain(Signature failure) {
        return observed.stream()
                .filter(each -> each.signature().equals(Optional.of(failure)))
                .map(Explanation::text)
                .findFirst()
                .or(() -> anomalies().stream()
                        .filter(anomaly -> FailureKind.signaturesOf(anomaly).contains(failure))
                        .map(Anomaly::explanation)
                        .findFirst());
    }

    /** The warning about a node that is most likely to explain a failure. */
    private Optional<Warning> mainWarning() {
        return warnings.stream()
                .filter(warning -> warning.kind().canExplainFailure())
                .min(Comparator.comparing(Warning::kind));
    }

    private List<Explanation> observedIn(Kind first, Kind last) {
        return observed.stream()
                .filter(each -> EnumSet.range(first, last).contains(each.kind()))
                .toList();
    }

    /** The first of the {@link #observed} explanations that has this kind. */
    public Optional<Explanation> first(Kind kind) {
        return observed.stream().filter(each -> each.kind() == kind).findFirst();
    }

    private boolean has(Kind kind) {
        return first(kind).isPresent();
    }

    /** Why the test ended before its history could be checked. Empty if it has a verdict. */
    public Optional<Explanation> earlyEnd() {
        return verdict.isPresent() ? Optional.empty() : observed.stream().findFirst();
    }

    private Validity validity() {
        return verdict.map(Verdict::validity).orElse(Validity.UNKNOWN);
    }

    public List<Anomaly> anomalies() {
        return verdict.map(Verdict::anomalies).orElse(List.of());
    }

    public Optional<History> history() {
        return scene.map(Scene::history);
    }

    /** The history, which has no operations if the test ended before its last one. */
    public History historyOrEmpty() {
        return history().orElse(new History(List.of()));
    }

    /** What the faults did. Only a test with a verdict has the counts of messages. */
    public FaultEffects faultEffects() {
        FaultTraffic traffic = FaultTraffic.in(verdict.map(Verdict::results).orElse(Map.of()));
        return scene.map(known -> new FaultEffects(known, traffic))
                .orElseGet(() -> FaultEffects.ofSchedule(historyOrEmpty()));
    }

    /** The errors with the operations that show them, for pictures, the debugger and the shrinker. The clearest is first. */
    public List<Finding> blamed() {
        List<Finding> all = new ArrayList<>();
        for (Explanation each : observedIn(Kind.CRASH, Kind.MISSING_EVIDENCE)) {
            if (each.kind() == Kind.EXCEPTION && verdict.isPresent()) {
                // The verdict has it as an anomaly.
                continue;
            }
            // The heading of a node's output may follow on the first line.
            String words = Finding.of(each.text()).words();
            String detail = words.equals(each.fullText()) ? "" : each.fullText();
            // A picture may break a line within a path.
            all.add(new Finding(PrivatePaths.here().shorten(words), detail, each.ops()));
        }
        verdict.ifPresent(known -> all.addAll(BlamedOps.of(known, historyOrEmpty())));
        return all;
    }

    /** The same result with what else was observed, and with more warnings before its own. */
    public TestResult with(List<Explanation> moreObserved, List<Warning> moreWarnings) {
        List<Explanation> allObserved =
                Stream.concat(observed.stream(), moreObserved.stream()).toList();
        List<Warning> allWarnings =
                Stream.concat(moreWarnings.stream(), warnings.stream()).toList();
        return copy(
                this,
                set(TestResult::observed).to(allObserved),
                set(TestResult::warnings).to(allWarnings));
    }

    /** The same result with more warnings after its own. */
    public TestResult withWarnings(List<Warning> more) {
        return copy(
                this,
                set(TestResult::warnings)
                        .to(Stream.concat(warnings.stream(), more.stream()).toList()));
    }

    /** The same result, as if the harness had observed nothing beside the verdict. */
    public TestResult withoutObserved() {
        return copy(this, set(TestResult::observed).to(List.of()));
    }

    /** The same result, of a test for which the user has turned the strict checks off. */
    public TestResult withoutStrictChecks() {
        return copy(this, set(TestResult::isStrict).to(false));
    }

    /** The same result after its pictures were drawn, which can add to the verdict. */
    public TestResult withAnalysis(Verdict whole, List<Cost> costs, Optional<VerdictBasis> found) {
        return copy(
                this,
                set(TestResult::verdict).to(Optional.of(whole)),
                set(TestResult::metrics).to(metrics.withCosts(costs)),
                set(TestResult::basis).to(found));
    }
}
