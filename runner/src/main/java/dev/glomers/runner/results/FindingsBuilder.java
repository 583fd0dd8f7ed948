package dev.glomers.runner.results;

import dev.glomers.bench.explain.VerdictText;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.process.os.MachineLimits;
import dev.glomers.bench.session.EvidenceGap;
import dev.glomers.bench.session.TestEvidence;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.remark.UnsentValues;
import dev.glomers.checkers.stored.StoredResults;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the {@link Findings} of a test in the same way for every harness, from its observations and its results. */
public final class FindingsBuilder {
    private final TestObservations observed;
    private final EdnMap results;
    private final FailureCauses causes;
    private final List<CellWarning> remarks = new ArrayList<>();

    /**
     * @param results the results of the checkers with Jepsen's keys, or an empty map if there are none
     * @param evidence what the bench found out about the nodes, or {@link TestEvidence#NONE}
     */
    public FindingsBuilder(TestObservations observed, EdnMap results, TestEvidence evidence) {
        this.observed = observed;
        this.results = results;
        this.causes = new FailureCauses(observed, evidence);
    }

    public FailureCauses causes() {
        return causes;
    }

    /** Adds a warning after those about nodes, unless the bench had already reported it during the test. */
    public void addRemark(CellWarning remark) {
        if (!causes.isTold(remark.text())) {
            remarks.add(remark);
        }
    }

    /** The findings of a test that lacks no evidence. */
    public Findings build(CellStatus status, String explanation) {
        return build(status, explanation, List.of());
    }

    /** The findings of a test in which the checkers found no error, but evidence is missing. */
    public Findings withGaps(CellStatus status, List<EvidenceGap> gaps) {
        // For muted nodes, the warning says more than the gap does: it has the mistake and its fix.
        Optional<String> muting = causes.firstMuting();
        List<EvidenceGap> explained = gaps.stream()
                .map(gap -> gap.kind() == EvidenceGap.Kind.MUTED_NODES
                        ? new EvidenceGap(gap.kind(), muting.orElse(gap.sentence()))
                        : gap)
                .toList();
        return build(status, EvidenceGap.describe(explained), gaps);
    }

    /** The findings of a test whose harness ran out of heap. */
    public Findings outOfHeap() {
        String when = observed.scene().isPresent() ? "in its analysis" : "before the test had ended";
        return build(
                CellStatus.OUT_OF_MEMORY,
                "The harness ran out of memory " + when + "; --harness-memory gives it a larger heap.");
    }

    /**
     * Explains a verdict that is not valid: with the sentence of a checker, the causes, what else the checkers found,
     * and what happened to the first value that they name.
     *
     * @param checked the results to explain, which can be those of our checkers for a test of Maelstrom
     * @param messageCause what the messages between the nodes show about the cause; may be empty
     * @param story what happened to the first value; may be empty
     * @param store where the checkers may have left files that the explanation names
     */
    public String explain(EdnMap checked, String messageCause, String story, Optional<Path> store) {
        // Nodes may have changed a value into another one, which then has no story.
        boolean areValuesTraceable = observed.scene().isPresent()
                && UnsentValues.remark(observed.scene().get().history()).isEmpty();
        // The messages of a muted node are missing for that reason alone, so they show no other cause.
        String inMessages = areValuesTraceable && causes.mutedNodes().isEmpty() ? messageCause : "";
        String ofNodes = causes.first().orElse("");
        // Nodes may wait for one that crashed.
        String both = causes.nodes().isEmpty() ? Advice.more(inMessages, ofNodes) : Advice.more(ofNodes, inMessages);
        History history = observed.history().orElse(new History(List.of()));
        Optional<String> missing = MissingTools.describe(checked);
        Verdict verdict = StoredResults.verdict(
                missing.isPresent() ? MissingTools.withoutErrors(checked) : checked.entries(), history);
        boolean areServers =
                TestEvidence.in(checked.entries()).orElse(TestEvidence.NONE).areServers();
        String text = joined(VerdictText.of(verdict, observed.scene(), List.of(both, missing.orElse("")), areServers));
        return Advice.more(text + MissingTools.written(results, store), areValuesTraceable ? story : "");
    }

    /** Explains a verdict from its results alone. The text is empty if the verdict is valid. */
    public static String explain(Verdict verdict) {
        return joined(VerdictText.of(verdict, Optional.empty(), List.of(), false));
    }

    /** The first fix keeps its own line. */
    private static String joined(List<String> texts) {
        return texts.stream()
                .reduce((all, next) ->
                        all.lines().count() == 1 ? Advice.sentence(all) + " " + next : Advice.more(all, next))
                .orElse("");
    }

    /** Explains that the harness did not accept a test. */
    public static String refusal(String reason) {
        return "The harness refused its arguments: " + reason;
    }

    /**
     * Explains why the harness ended early. Most often, a node is the cause.
     *
     * @param reason the harness's own words, if it gave any
     */
    public String explainCrash(int exitCode, Optional<String> reason) {
        if (causes.first().isPresent()) {
            return causes.first().get();
        }
        String crashed = "The harness crashed with exit code " + exitCode;
        if (reason.isEmpty()) {
            return crashed + ", and did not say why; see console.txt";
        }
        return machineLimit(reason.get()).orElse(crashed + ": " + reason.get());
    }

    /**
     * Why the harness could not go on, and the fix, if this error of the operating system is about one of its limits.
     */
    public static Optional<String> machineLimit(String error) {
        return MachineLimits.explain(error)
                .map(limit -> "The harness could not go on, and no node is the cause: " + limit + ".");
    }

    public CellDetail detail() {
        return DetailReader.read(results, observed.history(), observed.nodeLogs(), causes.nodes());
    }

    private Findings build(CellStatus status, String explanation, List<EvidenceGap> gaps) {
        MetricsReader metrics = new MetricsReader();
        observed.scene().ifPresent(metrics::addHistory);
        metrics.addResults(results);
        FaultEffects faults = observed.history().map(FaultEffects::new).orElse(FaultEffects.NONE);
        boolean isLateStart = status == CellStatus.CRASHED && causes.isLateStart();
        return new Findings(status, metrics.byName(), explanation, warnings(), detail(), faults, isLateStart, gaps);
    }

    /** All warnings, the causes of a failure first. Each text occurs once. */
    private List<CellWarning> warnings() {
        List<CellWarning> all = new ArrayList<>();
        causes.sentences().forEach(text -> all.add(CellWarning.other(text)));
        causes.ofKind(Warning.Kind.OTHER).forEach(text -> all.add(CellWarning.other(text)));
        causes.ofKind(Warning.Kind.WEAK_WORKLOAD)
                .forEach(text -> all.add(new CellWarning(CellWarning.Kind.WEAK_WORKLOAD, text)));
        all.addAll(remarks);
        Map<String, CellWarning> byText = new LinkedHashMap<>();
        all.forEach(warning -> byText.putIfAbsent(warning.text(), warning));
        byText.remove("");
        return List.copyOf(byText.values());
    }
}
