package dev.glomers.bench.check;

import dev.glomers.bench.explain.UnknownVerdict;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.StatsChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.ConsistencyModels;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Why a history ends before its test would have. Such a history gets no pass, since the rest of the test might have failed.
 * It fails only for an anomaly that no later op {@linkplain dev.glomers.checkers.AnomalyKind#canBeUndone could undo}.
 *
 * @param reason a sentence: {@code The test was stopped before its end.}
 */
public record Cutoff(String reason) {
    private static final Keyword INDEX = Keyword.of("index");

    /**
     * What a history shows by itself. The files of a store know more.
     *
     * @param workload the name of the workload or the check that judges the history
     */
    public static Optional<Cutoff> shownBy(History history, String workload) {
        int open = openRequests(history).size();
        if (open > 0) {
            return Optional.of(new Cutoff("The history was cut short: it ends while " + Plural.of(open, "request")
                    + (open == 1 ? " is" : " are") + " open. In a whole history, each ends with ok, fail or info."));
        }
        return hasFinalReads(workload) && endsBeforeFinalReads(history)
                ? Optional.of(new Cutoff("The history was cut short: it ends before the final reads of the workload "
                        + workload + ", which have :final? true or follow a rest of " + Workloads.RECOVERY_SECONDS
                        + " s."))
                : Optional.empty();
    }

    private static List<Op> openRequests(History history) {
        return history.clientOps()
                .filter(op ->
                        op.type() == OpType.INVOKE && history.completion(op).isEmpty())
                .toList();
    }

    private static boolean hasFinalReads(String workload) {
        return WorkloadFactory.create(workload, WorkloadOptions.forChecker(ConsistencyModels.DEFAULT, false))
                .flatMap(Workload::finalGenerator)
                .isPresent();
    }

    /** Not all workloads mark their final reads, but all rest before them. A history without times does not show that. */
    private static boolean endsBeforeFinalReads(History history) {
        long previousNanos = 0;
        for (Op op : history.clientOps().toList()) {
            boolean followsRest =
                    op.type() == OpType.INVOKE && op.timeNanos() - previousNanos >= Workloads.RECOVERY_NANOS;
            boolean isMarked = op.isFinal() || op.isMarked(LocalOps.SEEK_TO_BEGINNING);
            if (isMarked || followsRest || op.timeNanos() == Op.NO_TIME) {
                return false;
            }
            previousNanos = op.timeNanos();
        }
        return true;
    }

    /** The history in which each open request is indeterminate, since other requests may have seen its effect. */
    public static History closed(History history) {
        List<Op> open = openRequests(history);
        if (open.isEmpty()) {
            return history;
        }
        List<Op> ops = new ArrayList<>(history.ops());
        for (Op request : open) {
            Op last = ops.get(ops.size() - 1);
            Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>(request.extra());
            extra.remove(INDEX);
            if (last.extra().get(INDEX) instanceof Long shown) {
                extra.put(INDEX, shown + 1);
            }
            ops.add(new Op(
                    ops.size(), last.timeNanos(), OpType.INFO, request.process(), request.f(), request.value(), extra));
        }
        return new History(ops).withClientsOf(history);
    }

    /** The verdict on a history that ends here. */
    public Verdict check(Checker checker, History history) {
        return limit(checker.check(closed(history)), history);
    }

    /**
     * What remains of a verdict on the {@link #closed} history. The checkers' figures, such as the number of lost elements,
     * would mislead, so the results only count the requests that have completed.
     */
    public Verdict limit(Verdict verdict, History history) {
        if (verdict.results().containsKey(Keyword.of("error"))) {
            // The history is malformed, which matters more.
            return verdict;
        }
        Map<Keyword, @Nullable Object> counts =
                new LinkedHashMap<>(new StatsChecker().check(history).results());
        counts.remove(Keyword.of("by-f"));
        counts.remove(Keyword.of(Explained.KEY));
        Map<String, Verdict> parts = new LinkedHashMap<>();
        parts.put(Checks.STATS, Verdict.of(true, counts));
        parts.put(Checks.WORKLOAD, ofWorkload(verdict));
        return Verdict.compose(parts);
    }

    private Verdict ofWorkload(Verdict verdict) {
        List<Anomaly> proven = verdict.anomalies().stream()
                .filter(anomaly -> !anomaly.kind().canBeUndone())
                .toList();
        if (proven.isEmpty()) {
            // The ops may not fit the checker at all.
            boolean hasThrown = Edn.at(verdict.results(), Checks.WORKLOAD, "error") instanceof Map;
            String rest =
                    hasThrown ? UnknownVerdict.explain(verdict) : "Its ops prove no violation, but that is no pass.";
            return Verdict.unknown(reason + " " + rest);
        }
        Anomaly first = proven.get(0);
        String why = reason + " Its ops already prove a violation. " + first.explanation();
        Verdict invalid = Verdict.invalid(first.kind(), why, first.ops().toArray(Op[]::new));
        return new Verdict(Validity.INVALID, invalid.results(), verdict.explanations(), verdict.details(), proven);
    }
}
