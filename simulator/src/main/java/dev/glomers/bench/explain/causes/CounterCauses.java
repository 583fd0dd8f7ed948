package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.checkers.Lazy;
import dev.glomers.checkers.text.Sentences;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;

/** Explains a wrong read of a counter by how the nodes' sums develop, unless a service or a rule of merging explains it. */
final class CounterCauses {
    /** Above this, a sum has grown without bounds, and nodes round it or let it overflow. */
    private static final double HUGE = 1e12;

    private final TestTraffic traffic;
    private final AnsweredRequest wrong;
    private final String node;
    private final Additions adds;
    private final CounterReplay replay;

    private CounterCauses(TestTraffic traffic, AnsweredRequest wrong) {
        this.traffic = traffic;
        this.wrong = wrong;
        this.node = wrong.node();
        this.adds = new Additions(traffic.acknowledged("add"));
        this.replay = new CounterReplay(traffic, wrong);
    }

    /** @param reader a wrong read; its node's last read until then that the journal has is explained */
    static Optional<Sentences> find(TestTraffic traffic, Span reader) {
        Optional<AnsweredRequest> read = traffic.acknowledged("read", reader.node()).stream()
                .filter(call -> call.request().sentNanos() <= reader.toNanos())
                .takeWhile(call -> Math.abs(value(call)) < HUGE)
                .reduce((earlier, later) -> later);
        if (traffic.usesServices()) {
            return read.filter(any -> traffic.isComplete()).flatMap(call -> {
                CounterInService counter = new CounterInService(traffic, call);
                return isImpossible(traffic, call) ? counter.findExcess() : counter.find();
            });
        }
        return read.flatMap(call -> new CounterCauses(traffic, call).explain());
    }

    /** A sum that grows without bounds makes the clients fail, so that no checker sees a wrong read. */
    static Optional<Sentences> overflow(TestTraffic traffic) {
        return traffic.acknowledged("read").stream()
                .filter(read -> Math.abs(value(read)) >= HUGE)
                .findFirst()
                .flatMap(read -> find(traffic, read.span()));
    }

    /** Whether no choice among the additions reaches the value of this read, so that no missing one can explain it. */
    private static boolean isImpossible(TestTraffic traffic, AnsweredRequest read) {
        long minSum =
                deltas(traffic, read.answeredNanos()).filter(delta -> delta < 0).sum();
        return value(read) < minSum || value(read) > maxSum(traffic, read.answeredNanos());
    }

    private static long maxSum(TestTraffic traffic, long timeNanos) {
        return deltas(traffic, timeNanos).filter(delta -> delta > 0).sum();
    }

    /** Counts all requests, since those without a response may have been applied. */
    private static LongStream deltas(TestTraffic traffic, long timeNanos) {
        return traffic.clientOps()
                .filter(op -> op.isInvocation("add") && op.timeNanos() <= timeNanos)
                .mapToLong(op -> op.value() instanceof Long delta ? delta : 0);
    }

    private static double value(AnsweredRequest read) {
        JsonNode value = read.answer().path("value");
        return value.isNumber() ? value.numberValue().doubleValue() : 0;
    }

    private static String shown(AnsweredRequest read) {
        return TestTraffic.shown(read.answer().path("value"));
    }

    private Optional<Sentences> explain() {
        boolean mayBeTooHigh = !adds.onlyGrow() || value(wrong) > maxSum(traffic, wrong.answeredNanos());
        Optional<Sentences> ofMerges = new CounterMerges(traffic, node, adds, replay, mayBeTooHigh).find();
        if (isImpossible(traffic, wrong)) {
            return ofMerges.or(this::inflatedRead);
        }
        return ofMerges.or(this::overwrittenShare)
                .or(this::fallingRead)
                .or(this::inflatedRead)
                .or(this::missingTotal)
                .or(() -> mayBeTooHigh && adds.onlyGrow() ? Optional.empty() : silentSender());
    }

    private Optional<Sentences> silentSender() {
        // A node that ignores what does arrive has another mistake.
        if (!traffic.isComplete() || (!replay.fields().isEmpty() && replay.matches("", List.of(), BigInteger::add))) {
            return Optional.empty();
        }
        return Silence.before(traffic, wrong.span())
                .map(silence -> silence.explain(
                        traffic, "%s read %s, when clients had added %s".formatted(node, shown(wrong), adds.sum())));
    }

    private List<Message> encodedSince(long timeNanos) {
        return traffic.betweenNodes().stream()
                .filter(message -> message.sentNanos() >= timeNanos)
                .filter(traffic.legibility()::isEncoded)
                .toList();
    }

    /** Finds a node that sends, under its own name, an outdated sum from another node plus what it has added since. */
    private Optional<Sentences> overwrittenShare() {
        Map<String, Message> lastReceived = new TreeMap<>();
        for (MessageJournal.Event event : traffic.journal().events()) {
            Message message = event.message();
            String owner = event.isSend() ? message.src() : message.dest();
            if (message.packet().involvesClient()
                    || !message.body().findPath(owner).isIntegralNumber()) {
                continue;
            }
            Message received = lastReceived.remove(owner);
            if (!event.isSend()) {
                lastReceived.put(owner, message);
            } else if (received != null) {
                long taken = received.body().findPath(owner).asLong(0);
                long had = adds.of(owner).sumUntil(received.receivedNanos());
                long sent = message.body().findPath(owner).asLong(0);
                if (taken != had
                        && sent == taken + adds.of(owner).sumUntil(event.timeNanos()) - had
                        && !traffic.hasRestarted(owner, 0, event.timeNanos())) {
                    String cause = "%s had acknowledged additions of %s, but went on from the %s that %s had for it"
                            .formatted(owner, had, taken, TestTraffic.nameOf(received));
                    return taken < had ? Optional.of(Hint.MERGE_WITH_MAX.after(cause)) : Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Sentences> fallingRead() {
        List<AnsweredRequest> reads = adds.onlyGrow() ? traffic.acknowledged("read", node) : List.of();
        for (int i = 1; i < reads.size(); i++) {
            AnsweredRequest before = reads.get(i - 1);
            AnsweredRequest after = reads.get(i);
            if (value(after) >= value(before)) {
                continue;
            }
            String fall = "%s's sum fell from %s to %s".formatted(node, shown(before), shown(after));
            if (traffic.hasRestarted(node, before.answeredNanos(), after.answeredNanos())) {
                return Optional.of(Hint.STORE_DURABLY.after(fall + " when it restarted", "each addition"));
            }
            // A node that asks the others for each read gets less while it is cut off.
            if (traffic.betweenNodes().stream().noneMatch(after.span()::hasSent)) {
                return traffic.arrivals(new Span(node, before.answeredNanos(), after.answeredNanos()))
                        .findFirst()
                        .map(message -> Hint.none(fall + " after it had received a " + TestTraffic.typeOf(message)));
            }
        }
        return Optional.empty();
    }

    private Optional<Sentences> inflatedRead() {
        return traffic.acknowledged("read", node).stream()
                .filter(read -> value(read) > maxSum(traffic, read.answeredNanos()))
                .findFirst()
                .flatMap(this::inflated);
    }

    private Optional<Sentences> inflated(AnsweredRequest read) {
        return traffic.arrivals(new Span(node, 0, read.answeredNanos()))
                .filter(message -> !NestedNumbers.byField(message.body()).isEmpty())
                .reduce((earlier, later) -> later)
                .map(message ->
                        Hint.none("%s counted too much: after %s it read %s, when all clients together had added %s"
                                .formatted(
                                        node,
                                        TestTraffic.nameOf(message),
                                        shown(read),
                                        maxSum(traffic, read.answeredNanos()))));
    }

    /** Follows the final sum of each other node, if the nodes exchange such sums or nothing at all. */
    private Optional<Sentences> missingTotal() {
        if (!traffic.isComplete()) {
            return Optional.empty();
        }
        boolean countsOnlyOwn = replay.matches("", List.of(), BigInteger::add);
        for (String origin : traffic.scene().nodes()) {
            List<AnsweredRequest> own = adds.of(origin).withoutZeros().requests();
            if (origin.equals(node) || own.isEmpty()) {
                continue;
            }
            long total = adds.of(origin).sum();
            Span last = own.get(own.size() - 1).span();
            List<Message> carriers = traffic.betweenNodes().stream()
                    .filter(message ->
                            message.sentNanos() >= last.fromNanos() && NestedNumbers.contains(message.body(), total))
                    .toList();
            Trail trail = new Trail(
                    traffic, "a sum of " + total, last, carriers, new Lazy<>(() -> encodedSince(last.fromNanos())));
            boolean hasStopped = traffic.betweenNodes().stream()
                    .noneMatch(message -> message.src().equals(origin) && message.sentNanos() >= last.fromNanos());
            boolean isShown = carriers.isEmpty()
                    ? hasStopped && (countsOnlyOwn || !traffic.betweenNodes().isEmpty())
                    : countsOnlyOwn || !trail.hasReached(node);
            if (isShown) {
                return trail.missedBy(wrong.span(), "read");
            }
        }
        return Optional.empty();
    }
}
