package dev.glomers.bench.result;

import dev.glomers.bench.workload.Timeouts;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds out from a history whether its final reads all failed. Without them, a checker can't see values that were lost
 * late.
 */
public final class FinalReads {

    private FinalReads() {}

    /** Whether the test had final reads, and each kind of them has succeeded. */
    public static boolean haveSucceeded(Scene scene) {
        return !invocations(scene).isEmpty() && failed(scene).isEmpty();
    }

    /** Whether some kind of final read has succeeded for no client. */
    public static boolean haveFailed(Scene scene) {
        return !failed(scene).isEmpty();
    }

    static boolean haveTimedOut(Scene scene) {
        return failed(scene).stream().allMatch(read -> Timeouts.timedOut(read.last()));
    }

    /** The final ops of each request that was never served at the end. */
    private static List<Operation> failed(Scene scene) {
        Set<Integer> sent = invocations(scene).stream().map(Op::index).collect(Collectors.toCollection(TreeSet::new));
        List<Operation> reads = scene.clientOperations().stream()
                .filter(read -> sent.contains(read.invocation().index()))
                .toList();
        Set<String> served = reads.stream()
                .filter(FinalReads::hasResult)
                .map(read -> read.invocation().f())
                .collect(Collectors.toCollection(TreeSet::new));
        return reads.stream()
                .filter(read -> !served.contains(read.invocation().f()))
                .toList();
    }

    /** Checks need the value of a read or a poll. For another request, such as a dequeue, a refusal can be the result. */
    private static boolean hasResult(Operation op) {
        return List.of("read", "poll").contains(op.invocation().f()) ? op.type() == OpType.OK : IdleNodes.wasServed(op);
    }

    /** Empty if each kind of final read has succeeded, or if the test had none. */
    static Optional<EvidenceGap> gap(Scene scene) {
        List<Operation> reads = failed(scene);
        if (reads.isEmpty()) {
            return Optional.empty();
        }
        String sentence = "No final " + reads.get(0).invocation().f()
                + " succeeded, so the last acknowledged values and late losses were not checked.";
        return Optional.of(new EvidenceGap(EvidenceGap.Kind.NO_FINAL_READ, sentence));
    }

    static List<Op> invocations(Scene scene) {
        List<Op> all = scene.history()
                .clientOps()
                .filter(op -> op.type() == OpType.INVOKE)
                .toList();
        List<Op> marked = all.stream().filter(Op::isFinal).toList();
        if (!marked.isEmpty()) {
            return marked;
        }
        // Two of Maelstrom's workloads do not mark their final reads.
        return switch (scene.name()) {
            case "g-set" -> afterRecovery(all);
            case "kafka" ->
                all.stream()
                        .dropWhile(op -> !op.isMarked(LocalOps.SEEK_TO_BEGINNING))
                        .filter(op -> op.f().equals("poll"))
                        .toList();
            default -> List.of();
        };
    }

    /** The reads at the end of a history, if they follow the pause in which nodes recover from faults. */
    private static List<Op> afterRecovery(List<Op> invocations) {
        for (int i = invocations.size() - 1; i > 0 && invocations.get(i).f().equals("read"); i--) {
            if (invocations.get(i).timeNanos() - invocations.get(i - 1).timeNanos() >= Workloads.RECOVERY_NANOS) {
                return invocations.subList(i, invocations.size());
            }
        }
        return List.of();
    }
}
