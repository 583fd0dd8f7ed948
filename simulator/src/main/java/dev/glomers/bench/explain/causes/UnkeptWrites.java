package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds registers that do not keep their writes. Weak isolation levels allow any old value, even the initial null. */
final class UnkeptWrites {
    /** Only the beginning of a passing test is read, so that it stays fast. */
    private static final int MAX_OPS = 4_000;

    /** A node that resolves conflicts by timestamps may discard a write now and then. */
    private static final double MIN_OUTDATED_SHARE = 0.25;

    private UnkeptWrites() {}

    /** Finds many reads that miss a write which their own node had acknowledged. */
    static Optional<Sentences> inReads(Scene scene) {
        CalmPeriods calm = new CalmPeriods(scene);
        Map<List<Object>, List<ObservedStep>> acknowledged = new LinkedHashMap<>();
        List<String> outdated = new ArrayList<>();
        int chances = 0;
        for (Op op : scene.history().clientOps().limit(MAX_OPS).toList()) {
            Span span = Span.of(op, scene);
            for (ObservedStep step : ObservedStep.of(op)) {
                List<ObservedStep> own =
                        acknowledged.computeIfAbsent(List.of(span.node(), step.key()), first -> new ArrayList<>());
                if (op.isOk("txn") && !step.isRead()) {
                    own.add(step);
                } else if (op.isOk("txn") && !own.isEmpty() && calm.precedesRestarts(span)) {
                    chances++;
                    missedWrite(scene.history(), step, own)
                            .ifPresent(write -> outdated.add("%s read %s after its write of %s"
                                    .formatted(span.node(), step.name(), write.value())));
                }
            }
        }
        if (outdated.size() < Math.max(UndoneTasks.MIN_CHANCES, MIN_OUTDATED_SHARE * chances)) {
            return Optional.empty();
        }
        return Optional.of(Hint.none("%s of %s missed a write that the same node had acknowledged: %s"
                .formatted(UnitFormat.count(outdated.size()), Plural.of(chances, "read"), outdated.get(0))));
    }

    /** The last of a node's writes that ended before the read, if the read returned null or an earlier one of them. */
    private static Optional<ObservedStep> missedWrite(History history, ObservedStep read, List<ObservedStep> writes) {
        return writes.stream()
                .filter(write -> write.txn().index() < history.began(read.txn()))
                .reduce((earlier, later) -> later)
                .filter(last -> read.value() == null
                        || writes.stream()
                                .anyMatch(write -> write.version().equals(read.version())
                                        && write.txn().index() < history.began(last.txn())));
    }

    /**
     * Finds nodes that never make up for a partition. A write need not be sent again once another has replaced it, so this
     * follows the writes of all nodes to one key that was only written during the partition.
     */
    static Optional<Sentences> abandonedWrites(Scene scene, Supplier<MessageJournal> journal) {
        List<FaultInterval> faults = scene.effectiveFaults();
        if (faults.isEmpty() || scene.nodes().size() != 2) {
            return Optional.empty();
        }
        TestTraffic traffic = new TestTraffic(scene, journal.get());
        FaultInterval fault = faults.get(0);
        long healedNanos = fault.stopNanos(scene.endNanos());
        long calmEndNanos = Math.min(
                traffic.recordedNanos(), faults.size() > 1 ? faults.get(1).startNanos() : Long.MAX_VALUE);
        if (calmEndNanos - healedNanos < CalmPeriods.PATIENCE_NANOS) {
            return Optional.empty();
        }
        Map<Object, List<ObservedStep>> byKey = ObservedStep.in(scene.history())
                .filter(step -> !step.isRead())
                .collect(Collectors.groupingBy(ObservedStep::key, LinkedHashMap::new, Collectors.toList()));
        Span cutOff = new Span("", fault.startNanos(), healedNanos);
        // A small key could be mistaken for a value.
        return byKey.values().stream()
                .filter(writes -> writes.stream()
                        .allMatch(write -> write.txn().type() == OpType.OK
                                && cutOff.contains(write.txn().timeNanos())))
                .filter(writes -> writes.get(0).key() instanceof Long key && key > writes.size())
                .findFirst()
                .flatMap(writes -> neverDelivered(traffic, writes))
                .map(loss -> loss.after("Writes during a partition were not replicated after it: "));
    }

    private static Optional<Sentences> neverDelivered(TestTraffic traffic, List<ObservedStep> writes) {
        Optional<Sentences> loss = Optional.empty();
        for (int i = writes.size() - 1; i >= 0; i--) {
            Trail trail = writes.get(i).trail(traffic);
            if (trail.carriers().stream().anyMatch(Message::isReceived)) {
                return Optional.empty();
            }
            loss = loss.or(() -> trail.lastLoss(node -> true).map(trail::neverArrived));
        }
        return loss;
    }
}
