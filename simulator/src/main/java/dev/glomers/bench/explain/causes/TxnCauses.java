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
                .map(write -> Hint.WRITE_LAST.afterIf(
                        !mayLackResponse(span(write)),
                        "%s answered a transaction with %s, but kept its write of %s, which a transaction on %s read"
                                .formatted(node(write), failures.errorOf(write.txn()), write.name(), node(read))));
    }

    /** A node that lacks a response cannot know the outcome, so its mistake may be the definite error. */
    private boolean mayLackResponse(Span txn) {
        boolean hasAsked = traffic.betweenNodes().stream()
                .anyMatch(message -> txn.hasSent(message) && message.body().has("msg_id"));
        return hasAsked
                || traffic.services().during(txn).stream()
                        .map(access -> access.call.response())
                        .anyMatch(response -> !response.isReceived() || response.receivedNanos() > txn.toNanos());
    }

    private Optional<Sentences> contradictsOwnWrite(ObservedStep read) {
        ObservedStep origin = writes.get(read.version());
        if (origin != null && origin.txn().equals(read.txn()) && origin.position() > read.position()) {
            return Optional.of(
                    Hint.STEPS_IN_ORDER.after("A transaction on %s read %s, which it wrote only in a later step"
                            .formatted(node(read), read.name())));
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
            return Optional.of(Hint.READ_OWN_WRITES.afterIf(
                    reads.stream().anyMatch(other -> other.value() != null),
                    cause + ". No transaction saw its own writes"));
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

        ObservedStep write = source(read).orElse(null);
        if (write == null) {
            return Hint.none(cause);
        }
        Optional<KeyAccess> stored = stored(write);
        if (stored.isPresent()) {
            return Hint.USE_SNAPSHOT.after("%s, which another transaction on %s had written to %s"
                    .formatted(cause, node(write), stored.get().service()));
        }
        if (node(write).equals(node(read)) && span(write).overlaps(span(read))) {
            return Hint.LOCK_TRANSACTION.after(cause + ", from a transaction that ran there at the same time");
        }
        return write.trail(traffic).carriers().stream()
                .filter(message -> message.hasReached(node(read)) && span(read).contains(message.receivedNanos()))
                .findFirst()
                .map(message -> Hint.LOCK_TRANSACTION.after(
                        cause + ", which " + TestTraffic.nameOf(message) + " brought during the transaction"))
                .orElse(Hint.none(cause + ", from a transaction on " + node(write)));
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
            return Hint.COMMIT_AT_ONCE.after(
                    cause + ". Each write went to " + stored.get().service() + " by itself");
        }
        if (node(read).equals(node(write)) && span(read).overlaps(span(write))) {
            return Hint.LOCK_TRANSACTION.after(cause + ". Both ran at the same time");
        }
        Message carrier = write.trail(traffic).arrival(node(read)).orElse(null);
        if (carrier == null) {
            return new Sentences(cause, "");
        }
        return last.trail(traffic).carriers().contains(carrier)
                ? Hint.LAST_WRITE_WINS.after(cause + ". One " + TestTraffic.typeOf(carrier) + " brought both writes")
                : Hint.COMMIT_AT_ONCE.after(cause + ". " + carrier.src()
                        + " sent the first write without the second, in a " + TestTraffic.typeOf(carrier));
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
        return Optional.of(Hint.COMMIT_AT_ONCE.after(
                "Transactions on %s and %s read each other's writes, %s and %s, so one was visible before its transaction had ended"
                        .formatted(node(one), node(other), one.name(), other.name())));
    }
}
