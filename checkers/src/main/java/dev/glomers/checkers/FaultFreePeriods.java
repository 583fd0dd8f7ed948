package dev.glomers.checkers;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds out which requests had a fair chance to succeed, because no fault interfered with them. */
public final class FaultFreePeriods {
    /** How long nodes may need after a fault until they respond again. */
    static final long RECOVERY_NANOS = 10_000_000_000L;

    /** How long a node may need for a response. */
    private static final long RESPONSE_NANOS = 1_000_000_000;

    private FaultFreePeriods() {}

    /** Whether every fault had ended so long before this op that the nodes have had time to recover. */
    static boolean haveEndedBefore(History history, Op invocation) {
        List<Op> withOnlyThis = history.ops().stream()
                .filter(op -> !op.isClient()
                        || op.index() == invocation.index()
                        || op.type() != OpType.INVOKE && history.began(op) == invocation.index())
                .toList();
        return !functions(History.part(withOnlyThis)).isEmpty();
    }

    /** The functions with an op that ended, or went on for long enough, while nodes had recovered from all faults. */
    public static Set<String> functions(History history) {
        Set<String> functions = new TreeSet<>();
        Map<Integer, Op> running = new TreeMap<>();
        Set<String> faults = new TreeSet<>();
        long recoveredNanos = Op.NO_TIME;
        boolean endsForOneNode = false;
        for (Op op : history) {
            if (op.isClient() && op.type() != OpType.INVOKE) {
                if (running.remove(op.process()) != null) {
                    functions.add(op.f());
                }
            } else if (op.isClient()) {
                if (faults.isEmpty() && op.timeNanos() >= recoveredNanos) {
                    running.put(op.process(), op);
                }
            } else if (!history.isOfHarmlessFault(op)) {
                running.values().stream()
                        .filter(each -> op.timeNanos() - each.timeNanos() >= RESPONSE_NANOS)
                        .forEach(each -> functions.add(each.f()));
                running.clear();
                FaultKind fault = FaultKind.of(op.f());
                // The end of a fault of another tool, such as stop, is unknown.
                if (fault.begins().equals(op.f())) {
                    faults.add(fault.name());
                } else if (!endsForOneNode && !FaultKind.endsForOneNode(op)) {
                    faults.remove(fault.name());
                }
                // The next op of the nemesis is this one's completion.
                endsForOneNode = FaultKind.endsForOneNode(op);
                recoveredNanos = op.timeNanos() == Op.NO_TIME ? Op.NO_TIME : op.timeNanos() + RECOVERY_NANOS;
            }
        }
        return functions;
    }
}
