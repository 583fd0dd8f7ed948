package dev.glomers.bench.explain.causes;

import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Finds a counter that is right only in its final reads, which are all that Maelstrom checks. */
final class UncountedAdditions {
    private final Scene scene;
    private final List<Read> reads = new ArrayList<>();

    /**
     * @param sentToNode the sum of the additions that clients had sent to the node of this read
     * @param sent the same for all nodes
     * @param due the sum of those that had been acknowledged long enough ago for all nodes to know them
     */
    private record Read(Span span, boolean isFinal, long value, long sentToNode, long sent, long due) {
        String words() {
            return "%s read %s at %s".formatted(span.node(), value, Seconds.hundredths(span.toNanos()));
        }
    }

    UncountedAdditions(Scene scene) {
        this.scene = scene;
        Map<String, Long> sentByNode = new TreeMap<>();
        NavigableMap<Long, Long> acknowledged = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
        long sent = 0;
        for (Op op : scene.history().clientOps().toList()) {
            if (!(op.value() instanceof Long number)) {
                continue;
            }
            Span span = Span.of(op, scene);
            if (op.isInvocation("add")) {
                sent += number;
                sentByNode.merge(span.node(), number, Long::sum);
            } else if (op.isOk("add")) {
                acknowledged.put(op.timeNanos(), acknowledged.lastEntry().getValue() + number);
            } else if (op.isOk("read")) {
                long due = Objects.requireNonNull(
                                acknowledged.floorEntry(span.fromNanos() - CalmPeriods.PATIENCE_NANOS))
                        .getValue();
                reads.add(new Read(span, op.isFinal(), number, sentByNode.getOrDefault(span.node(), 0L), sent, due));
            }
        }
    }

    Optional<Sentences> find(boolean isSilent) {
        return reads.stream()
                .filter(read -> isSilent && read.value > read.sentToNode && read.value <= read.sent)
                .findFirst()
                .map(read -> UnsharedWrites.withoutMessages(read.span.node()))
                .or(this::onlyAtEnd);
    }

    private Optional<Sentences> onlyAtEnd() {
        CalmPeriods calm = new CalmPeriods(scene);
        List<Read> chances = reads.stream()
                .filter(read -> !read.isFinal && read.due > read.sentToNode && calm.contain(read.span))
                .toList();
        if (chances.size() < UndoneTasks.MIN_CHANCES
                || reads.stream().anyMatch(read -> !read.isFinal && read.value > read.sentToNode)) {
            return Optional.empty();
        }
        Read last = chances.get(chances.size() - 1);
        return Optional.of(Hint.none(
                "Only the final reads counted more than a node's own additions: %s, when the sum had been at least %s for %s"
                        .formatted(last.words(), last.due, Seconds.shown(CalmPeriods.PATIENCE_NANOS))));
    }
}
