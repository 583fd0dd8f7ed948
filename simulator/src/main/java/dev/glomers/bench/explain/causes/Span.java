package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Scene;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The time in which a node served one request of a client. */
record Span(String node, long fromNanos, long toNanos) {
    static Span of(Op completion, Scene scene) {
        Op invocation = scene.history().invocation(completion).orElse(completion);
        return new Span(scene.node(completion.process()).orElse(""), invocation.timeNanos(), completion.timeNanos());
    }

    boolean contains(long timeNanos) {
        return fromNanos <= timeNanos && timeNanos <= toNanos;
    }

    boolean overlaps(Span other) {
        return fromNanos < other.toNanos && other.fromNanos < toNanos;
    }

    /** Also true if they share only a moment, since a node in virtual time can serve a request in no time. */
    boolean touches(Span other) {
        return fromNanos <= other.toNanos && other.fromNanos <= toNanos;
    }

    /** Whether the requests that got the same result were always served at the same time. */
    static boolean touchIfEqual(List<AnsweredRequest> calls, Function<AnsweredRequest, Object> result) {
        Map<Object, Span> last = new LinkedHashMap<>();
        return calls.stream().allMatch(call -> {
            Span earlier = last.put(result.apply(call), call.span());
            return earlier == null || earlier.touches(call.span());
        });
    }

    /** Whether the node sent the message in this time. It may have done so for another request. */
    boolean hasSent(Message message) {
        return contains(message.sentNanos()) && message.src().equals(node);
    }
}
