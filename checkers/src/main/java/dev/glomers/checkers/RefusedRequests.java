package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the requests that never succeeded because the service always refused them for their data, such as a cas whose
 * expected value never matched. A correct service may do that with the values that a user's workload draws, so it shows
 * missing evidence and no error.
 */
final class RefusedRequests {
    private static final Keyword ERROR = Keyword.of("error");
    private static final List<Keyword> REFUSALS = List.of(
            Keyword.of("precondition-failed"), Keyword.of("key-does-not-exist"), Keyword.of("key-already-exists"));

    private RefusedRequests() {}

    /** The verdict of {@link StatsChecker}, but unknown if only such requests make it invalid. */
    static Verdict excuse(Verdict stats, History history) {
        if (stats.validity() != Validity.INVALID) {
            return stats;
        }
        Set<String> neverOk = new TreeSet<>();
        history.clientOps().forEach(op -> neverOk.add(op.f()));
        history.clientOps().filter(op -> op.type() == OpType.OK).forEach(op -> neverOk.remove(op.f()));
        Set<String> refused = new TreeSet<>();
        history.clientOps().filter(RefusedRequests::isRefusal).forEach(op -> refused.add(op.f()));
        if (!refused.containsAll(neverOk)) {
            return stats;
        }
        String requests = String.join(" and ", neverOk);
        Sentences advice = Sentences.withHint(
                "No " + String.join(" or ", neverOk) + " succeeded, so the test says nothing about " + requests,
                "if the service was right to refuse, let the workload send values that can succeed, or test for longer");
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(stats.results());
        results.put(Keyword.of(Explained.KEY), advice.text());
        return stats.with(Validity.UNKNOWN, results);
    }

    private static boolean isRefusal(Op op) {
        return op.type() == OpType.FAIL
                && Edn.at(op.extra().get(ERROR), 0) instanceof Keyword name
                && REFUSALS.contains(name);
    }
}
