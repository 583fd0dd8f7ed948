package dev.glomers.bench.result;

import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Finds out from a history whether its final reads all failed. Without them, a checker can't see values that were lost
 * late.
 */
final class FinalReads {
    private static final Keyword SEEK_TO_BEGINNING = Keyword.of("seek-to-beginning?");
    private static final long RECOVERY_NANOS =
            Duration.ofSeconds(Workloads.RECOVERY_SECONDS).toNanos();

    private FinalReads() {}

    /** Empty if a final read succeeded, or if the test had none. */
    static Optional<EvidenceGap> gap(Scene scene) {
        History history = scene.history();
        List<Op> reads = invocations(scene);
        if (reads.isEmpty() || reads.stream().anyMatch(read -> history.end(read) == OpType.OK)) {
            return Optional.empty();
        }
        String sentence = "No final " + reads.get(0).f()
                + " succeeded, so the last acknowledged values and late losses were not checked.";
        return Optional.of(new EvidenceGap(EvidenceGap.Kind.NO_FINAL_READ, sentence));
    }

    private static List<Op> invocations(Scene scene) {
        List<Op> all = scene.history()
                .clientOps()
                .filter(op -> op.type() == OpType.INVOKE)
                .toList();
        List<Op> marked =
                all.stream().filter(op -> op.isFinal() && op.f().equals("read")).toList();
        if (!marked.isEmpty()) {
            return marked;
        }
        // Two of Maelstrom's workloads do not mark their final reads.
        return switch (scene.name()) {
            case "g-set" -> afterRecovery(all);
            case "kafka" ->
                all.stream()
                        .dropWhile(op -> !op.isMarked(SEEK_TO_BEGINNING))
                        .filter(op -> op.f().equals("poll"))
                        .toList();
            default -> List.of();
        };
    }

    /** The reads at the end of a history, if they follow the pause in which nodes recover from faults. */
    private static List<Op> afterRecovery(List<Op> invocations) {
        for (int i = invocations.size() - 1; i > 0 && invocations.get(i).f().equals("read"); i--) {
            if (invocations.get(i).timeNanos() - invocations.get(i - 1).timeNanos() >= RECOVERY_NANOS) {
                return invocations.subList(i, invocations.size());
            }
        }
        return List.of();
    }
}
