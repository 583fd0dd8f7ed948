package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal.Event;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.List;
import java.util.OptionalInt;
import tools.jackson.databind.JsonNode;

/** What nodes do throughout a test. One wrong response has many possible reasons, and these habits rule some out. */
record NodeHabits(TestTraffic traffic) {
    /** This is short, since the timers of several nodes may tick at almost the same time. */
    private static final long AT_ONCE_NANOS = 2_000_000;

    /** A node that retries may still miss a failure now and then. */
    private static final int MIN_REFUSED_REQUESTS = 3;

    private static final int MAX_COMPARED = 200;

    /** The requests of clients whose results depend on a cas. */
    private static final List<String> WRITES = List.of("add", "broadcast", "generate", "send", "txn", "write", "cas");

    /** Whether no request to the node has timed out since then. A node that hangs cannot follow any advice. */
    boolean keepsAnswering(String node, long sinceNanos) {
        return completionsSince(node, sinceNanos).stream().noneMatch(Timeouts::timedOut);
    }

    /** Whether the node also sent something to a node after this message, unless clients wrote nothing more. */
    boolean keepsSendingAfter(Message last) {
        boolean hasMoreToSend = completionsSince(last.src(), last.sentNanos()).stream()
                .filter(op -> Span.of(op, traffic.scene()).fromNanos() > last.sentNanos())
                .anyMatch(op -> op.isOk("broadcast")
                        || op.isOk("send")
                        || (op.isOk("add") && !Long.valueOf(0).equals(op.value())));
        return keepsAnswering(last.src(), last.sentNanos())
                && (!hasMoreToSend
                        || traffic.betweenNodes().stream()
                                .anyMatch(
                                        next -> next.src().equals(last.src()) && next.sentNanos() > last.sentNanos()));
    }

    private List<Op> completionsSince(String node, long sinceNanos) {
        return traffic.clientOps()
                .filter(op -> op.type() != OpType.INVOKE && op.timeNanos() > sinceNanos)
                .filter(op -> Span.of(op, traffic.scene()).node().equals(node))
                .toList();
    }

    /** Whether the node ever sent a message without having just received one. */
    boolean hasTimer(String node) {
        // The journal begins after init, to which the first messages may be reactions.
        long lastArrivalNanos = 0;
        for (Event event : traffic.journal().events()) {
            Message message = event.message();
            if (!event.isSend() && message.dest().equals(node)) {
                lastArrivalNanos = event.timeNanos();
            } else if (event.isSend()
                    && message.src().equals(node)
                    && event.timeNanos() - lastArrivalNanos > AT_ONCE_NANOS) {
                return true;
            }
        }
        return false;
    }

    /** The length of the lists that one node sent to another, if there were several, and all had the same. */
    OptionalInt batchSize(String src, String dest) {
        List<JsonNode> batches = traffic.between(src, dest)
                .flatMap(message -> message.body().valueStream())
                .filter(JsonNode::isArray)
                .distinct()
                .toList();
        int[] sizes = batches.stream().mapToInt(JsonNode::size).distinct().toArray();
        return batches.size() > 1 && sizes.length == 1 && sizes[0] > 1 ? OptionalInt.of(sizes[0]) : OptionalInt.empty();
    }

    /** Whether several requests of clients met a failed cas, and none of them tried another one. */
    boolean neverRetriesCas() {
        List<List<KeyAccess>> refused = traffic.ofClients().stream()
                .filter(call -> attemptsOf(call).stream().anyMatch(KeyAccess::isRefusedCas))
                .limit(MAX_COMPARED)
                .filter(this::hasNoRival)
                .map(this::attemptsOf)
                .toList();
        return refused.size() >= MIN_REFUSED_REQUESTS && refused.stream().noneMatch(NodeHabits::hasRetry);
    }

    /** The cas requests that a node sent while it served a request, without those for other logs. */
    private List<KeyAccess> attemptsOf(AnsweredRequest call) {
        if (!WRITES.contains(call.type())) {
            return List.of();
        }
        return traffic.services().during(call.span()).stream()
                .filter(access -> access.isCas() && access.timeNanos() <= call.answeredNanos())
                .filter(access -> !call.asked().has("key")
                        || NestedNumbers.inText(access.call.key()).contains(call.key()))
                .toList();
    }

    /** The cas of a similar request at the same time would look like a retry. */
    private boolean hasNoRival(AnsweredRequest call) {
        return traffic.ofClients().stream()
                .filter(other ->
                        !other.request().equals(call.request()) && other.node().equals(call.node()))
                .filter(other -> other.span().touches(call.span()))
                .noneMatch(other ->
                        other.key().equals(call.key()) && !attemptsOf(other).isEmpty());
    }

    private static boolean hasRetry(List<KeyAccess> attempts) {
        return attempts.stream()
                .filter(KeyAccess::isRefusedCas)
                .anyMatch(refused -> attempts.stream()
                        .anyMatch(next -> next.call.request().number()
                                > refused.call.response().number()));
    }
}
