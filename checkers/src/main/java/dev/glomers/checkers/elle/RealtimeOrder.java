package dev.glomers.checkers.elle;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Orders transactions in real time: a committed one comes before all that begin after its end. There are quadratically
 * many such edges, so this only links the ones that imply all others: from transactions that ended, unless another one
 * began after them and has ended too. There are about as many of those as processes.
 *
 * @param transactions selects the ops that are transactions
 */
public record RealtimeOrder(History history, Predicate<Op> transactions) implements Dependencies {
    private static final double NANOS_PER_SECOND = 1e9;

    /** For a history in which all client ops are transactions. */
    public RealtimeOrder(History history) {
        this(history, Op::isClient);
    }

    @Override
    public void link(GraphBuilder graph) {
        List<Integer> ended = new ArrayList<>();
        for (Op op : history) {
            if (transactions.test(op) && op.type() == OpType.INVOKE) {
                history.completion(op)
                        .ifPresent(completion ->
                                ended.forEach(each -> graph.link(each, completion.index(), Relation.REALTIME)));
            } else if (transactions.test(op) && op.type() == OpType.OK) {
                int begun = history.invocation(op).map(Op::index).orElse(0);
                ended.removeIf(each -> each < begun);
                ended.add(op.index());
            }
        }
    }

    @Override
    public Optional<Dependency> explain(Op first, Op second) {
        return history.invocation(second)
                .filter(invocation -> first.index() < invocation.index())
                .map(invocation -> dependency(first, invocation));
    }

    private static Dependency dependency(Op first, Op invocation) {
        double seconds = (invocation.timeNanos() - first.timeNanos()) / NANOS_PER_SECOND;
        // Ops with equal times are still ordered.
        String later = seconds > 0 ? String.format(Locale.ROOT, "%.3f seconds", seconds) : "just";
        return new Dependency(
                Relation.REALTIME,
                Edn.map("a'", OpEdn.toTagged(first), "b", OpEdn.toTagged(invocation)),
                (a, b) -> a + " completed at index " + first.shownIndex() + ", " + later + " before the invocation of "
                        + b + ", at index " + invocation.shownIndex());
    }
}
