package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Explains an anomaly of transactions by the way on which a value came to the transaction that read it. */
final class TxnCauses {
    private static final String ISOLATE =
            "hold one lock for the whole transaction, and while applying another node's writes";
    private static final String COMMIT_AT_ONCE =
            "buffer a transaction's writes, and publish their final values together at its end";
    private static final int MAX_ANOMALIES = 200;

    private final TestTraffic traffic;
    private final List<Anomaly> anomalies;
    private final Map<List<@Nullable Object>, ObservedStep> writes = new LinkedHashMap<>();
    private final List<ObservedStep> reads = new ArrayList<>();

    TxnCauses(TestTraffic traffic, List<Anomaly> anomalies) {
        this.traffic = traffic;
        this.anomalies = anomalies;
        ObservedStep.in(traffic.scene().history()).forEach(step -> {
            if (!step.isRead()) {
                writes.put(step.version(), step);
            } else if (step.txn().type() == OpType.OK) {
                reads.add(step);
            }
        });
    }

    /** Only what the checker has reported counts, since the test's consistency model may allow the rest. */
    Optional<Sentences> find() {
        return first(ElleKinds.ABORTED_READ, this::abortedRead)
                .or(() -> first(ElleKinds.INTERNAL, this::contradictsOwnWrite))
                .or(() -> first(ElleKinds.INTERMEDIATE_READ, this::intermediateRead))
                .or(() -> first(ElleKinds.INTERNAL, this::changedBetweenReads))
                .or(() -> anomalies.stream()
                        .limit(MAX_ANOMALIES)
                        .flatMap(anomaly -> sawEachOther(anomaly.ops()).stream())
                        .findFirst());
    }

    private Optional<Sentences> first(AnomalyKind kind, Function<ObservedStep, Optional<Sentences>> explain) {
        return anomalies.stream().anyMatch(anomaly -> anomaly.kind().equals(kind))
                ? reads.stream().flatMap(read -> explain.apply(read).stream()).findFirst()
                : Optional.empty();
    }

    private Span span(ObservedStep step) {
        return Span.of(step.txn(), traffic.scene());
    }

    private String node(ObservedStep step) {
        return span(step).node();
    }

    /** The write of another transaction that a read has returned. */
    private Optional<ObservedStep> source(ObservedStep read) {
        return Optional.ofNullable(writes.get(read.version()))
                .filter(write -> write.txn().index() != read.txn().index());
    }

    private Optional<Sentences> abortedRead(ObservedStep read) {
        FailedRequests failures = new FailedRequests(traffic);
        return source(read)
                .filter(write -> write.txn().type() == OpType.FAIL)
                .map(write -> Sentences.withHint(
                        "%s answered a transaction with %s, but kept its write of %s, which a transaction on %s read"
                                .formatted(node(write), failures.errorOf(write.txn()), write.name(), node(read)),
                        "apply and send a transaction's writes only when it can no longer fail"));
    }

    private Optional<Sentences> contradictsOwnWrite(ObservedStep read) {
        ObservedStep origin = writes.get(read.version());
        if (origin != null && origin.txn().equals(read.txn()) && origin.position() > read.position()) {
            return Optional.of(Sentences.withHint(
                    "A transaction on %s read %s, which it wrote only in a later step"
                            .formatted(node(read), read.name()),
                    "execute the steps in their order, and copy each value at the time of its read"));
        }
        ObservedStep own = read.ownWriteBefore(read.position()).orElse(null);
        if (own == null || own.version().equals(read.version())) {
            return Optional.empty();
        }
        String cause = "A transaction on %s wrote %s, and then read %s"
                .formatted(node(read), own.name(), TestTraffic.shown(String.valueOf(read.value())));
        boolean everSeesOwn = reads.stream()
                .anyMatch(other -> other.ownWriteBefore(other.position())
                        .filter(write -> write.version().equals(other.version()))
                        .isPresent());
        if (!everSeesOwn) {
            return Optional.of(Sentences.withHint(
                    cause + ". No transaction saw its own writes",
                    reads.stream().allMatch(other -> other.value() == null)
                            ? "all reads returned null. Check that they use the writes' keys, and fill in the value"
                            : "let a read look at the transaction's own earlier writes before it looks at the store"));
        }
        return Optional.of(interference(cause, read));
    }

    private Optional<Sentences> changedBetweenReads(ObservedStep read) {
        return ObservedStep.of(read.txn()).stream()
                .limit(read.position())
                .filter(step -> step.key().equals(read.key()))
                .reduce((earlier, later) -> later)
                .filter(step -> !step.version().equals(read.version()))
                .map(step -> interference(
                        "A transaction on %s read %s, and then %s"
                                .formatted(node(read), step.name(), TestTraffic.shown(String.valueOf(read.value()))),
                        read));
    }

    /** Says where the value came from that a read returned in place of what its transaction had seen or written. */
    private Sentences interference(String cause, ObservedStep read) {
        String ignored = "check that a write always takes effect, also if its timestamp is not the greater one";
        ObservedStep write = source(read).orElse(null);
        if (write == null) {
            String replace = "a second write to a key must replace the first, also if both have the same timestamp";
            return Sentences.withHint(cause, writes.containsKey(read.version()) ? replace : "");
        }
        Optional<KeyAccess> stored = stored(write);
        if (stored.isPresent()) {
            return Sentences.withHint(
                    "%s, which another transaction on %s had written to %s"
                            .formatted(cause, node(write), stored.get().service()),
                    "separate requests are not isolated. Work on a snapshot, and commit it with one cas");
        }
        if (node(write).equals(node(read)) && span(write).overlaps(span(read))) {
            return Sentences.withHint(cause + ", from a transaction that ran there at the same time", ISOLATE);
        }
        return write.trail(traffic).carriers().stream()
                .filter(message -> message.hasReached(node(read)) && span(read).contains(message.receivedNanos()))
                .findFirst()
                .map(message -> Sentences.withHint(
                        cause + ", which " + TestTraffic.nameOf(message) + " brought during the transaction", ISOLATE))
                .orElse(Sentences.withHint(
                        cause + ", from a transaction on " + node(write),
                        span(write).overlaps(span(read)) ? "" : ignored));
    }

    /** The request that put a write into a key of its own in a service. */
    private Optional<KeyAccess> stored(ObservedStep write) {
        return traffic.services().during(span(write)).stream()
                .filter(access -> access.isChange()
                        && NestedNumbers.inText(access.call.key())
                                .contains(write.key().toString()))
                .filter(access ->
                        write.value() instanceof Long number && NestedNumbers.contains(access.value(), number))
                .findFirst();
    }

    private Optional<Sentences> intermediateRead(ObservedStep read) {
        return source(read)
                .flatMap(write -> write.ownWriteBefore(Integer.MAX_VALUE)
                        .filter(last -> last.position() > write.position())
                        .map(last -> intermediate(read, write, last)));
    }

    private Sentences intermediate(ObservedStep read, ObservedStep write, ObservedStep last) {
        String cause = "%s read %s, which its transaction on %s went on to replace by %s"
                .formatted(node(read), read.name(), node(write), last.value());
        Optional<KeyAccess> stored = stored(write);
        if (stored.isPresent()) {
            return Sentences.withHint(
                    cause + ". Each write went to " + stored.get().service() + " by itself", COMMIT_AT_ONCE);
        }
        if (node(read).equals(node(write)) && span(read).overlaps(span(write))) {
            return Sentences.withHint(
                    cause + ". Both ran at the same time",
                    "hold one lock for the whole transaction, or publish its writes together at its end");
        }
        Message carrier = write.trail(traffic).arrival(node(read)).orElse(null);
        if (carrier == null) {
            return new Sentences(cause, "");
        }
        return last.trail(traffic).carriers().contains(carrier)
                ? Sentences.withHint(
                        cause + ". One " + TestTraffic.typeOf(carrier) + " brought both writes",
                        "send only the last write to each key, or apply all at once and let the last one win")
                : Sentences.withHint(
                        cause + ". " + carrier.src() + " sent the first write without the second, in a "
                                + TestTraffic.typeOf(carrier),
                        COMMIT_AT_ONCE);
    }

    /** Finds two transactions of a cycle of which each has read a write of the other. */
    private Optional<Sentences> sawEachOther(List<Op> txns) {
        List<ObservedStep> seen = txns.stream()
                .flatMap(txn -> ObservedStep.of(txn).stream()
                        .filter(ObservedStep::isRead)
                        .flatMap(read -> source(read).stream())
                        .filter(write -> txns.contains(write.txn()))
                        .limit(1))
                .toList();
        if (txns.size() != 2 || seen.size() != 2) {
            return Optional.empty();
        }
        ObservedStep one = seen.get(0);
        ObservedStep other = seen.get(1);
        return Optional.of(Sentences.withHint(
                "Transactions on %s and %s read each other's writes, %s and %s, so one was visible before its transaction had ended"
                        .formatted(node(one), node(other), one.name(), other.name()),
                COMMIT_AT_ONCE));
    }
}
