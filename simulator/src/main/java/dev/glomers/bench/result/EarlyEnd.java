package dev.glomers.bench.result;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.text.Warning;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Explains a test that has no verdict because a node failed. It keeps one explanation for each signature, so that a
 * crash which the user has accepted hides no other failure of the same test.
 */
public final class EarlyEnd {
    /** A node that crashes after each restart can have many last words, which must not crowd out other failures. */
    private static final int MAX_PER_KIND = 8;

    private final TestPlan plan;
    private final Map<Signature, Explanation> explanations = new LinkedHashMap<>();

    public EarlyEnd(TestPlan plan) {
        this.plan = plan;
    }

    public void add(NodeFailure failure) {
        Warning cause = failure.warning();
        Explanation.Kind kind = switch (cause.kind()) {
            case HANG -> Explanation.Kind.HANG;
            case LATE_START -> Explanation.Kind.LATE_START;
            default -> Explanation.Kind.CRASH;
        };
        String role =
                plan.nodes().contains(cause.node()) ? plan.roleOf(cause.node()).name() : "";
        Signature signature = kind == Explanation.Kind.HANG
                ? Signature.ofHang(role, failure.place())
                : Signature.ofCrash(
                        role,
                        failure.place().isEmpty()
                                ? FailureKind.placeIn(cause.advice().cause())
                                : failure.place());
        String message = String.valueOf(failure.getMessage());
        String text = message.startsWith(cause.text()) ? cause.text() : message;
        add(signature, new Explanation(kind, cause.node(), text, message.substring(text.length()), "", List.of()));
    }

    /** Adds the wrong responses of a history. A crash explains those that are missing or have not converged. */
    public void addAnomalies(Verdict verdict) {
        for (Anomaly anomaly : verdict.anomalies()) {
            if (!anomaly.kind().canBeUndone()) {
                for (Signature signature : FailureKind.signaturesOf(anomaly)) {
                    if (!explanations.containsKey(signature)) {
                        String text = "The test also shows " + anomaly.kind().name() + ". " + anomaly.explanation();
                        add(signature, new Explanation(Explanation.Kind.VERDICT, "", text, "", anomaly.ops()));
                    }
                }
            }
        }
    }

    private void add(Signature signature, Explanation explanation) {
        long alike = explanations.keySet().stream()
                .filter(other -> other.kind().equals(signature.kind()))
                .count();
        if (alike < MAX_PER_KIND) {
            explanations.putIfAbsent(signature, explanation.with(signature));
        }
    }

    public List<Explanation> explanations() {
        return List.copyOf(explanations.values());
    }
}
