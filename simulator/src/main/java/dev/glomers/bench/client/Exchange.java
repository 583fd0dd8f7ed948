package dev.glomers.bench.client;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.OpType;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The requests of one op, and their replies. An exchange ends with {@link #ok}, {@link #unknown} or {@link #crash}, or
 * automatically after the first request that does not succeed. {@link OnError} says what that means for the op. After a
 * malformed reply, the op is indeterminate.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/client.clj">maelstrom.client</a>
 */
public final class Exchange {
    /** Marks an op whose request was sent again, after a new login or a rate limit. */
    public static final Keyword RESENT = Keyword.of("resent?");

    /** Marks an op whose request was sent before a crash, and answered again after the restart. */
    public static final Keyword RETRIED_AFTER_RESTART = Keyword.of("retried-after-restart?");

    private static final Keyword ANSWERS = Keyword.of("answers");

    private final Client client;
    private final String node;
    private final @Nullable Object value;
    private final OnError onError;
    private final long timeoutNanos;
    private final Consumer<Completion> done;
    /** Further entries of an op that succeeded. */
    private final Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>();

    private boolean isFinished;

    /**
     * Begins an exchange with a node.
     *
     * @param value the op's value, which stays the same unless the op succeeds
     * @param timeoutNanos how long to wait for the reply to each message
     * @param done takes the result, once
     */
    public Exchange(
            Client client,
            String node,
            @Nullable Object value,
            OnError onError,
            long timeoutNanos,
            Consumer<Completion> done) {
        this.client = client;
        this.node = node;
        this.value = value;
        this.onError = onError;
        this.timeoutNanos = timeoutNanos;
        this.done = done;
    }

    /** Prepares a message with these fields and the type of its {@link Rpc}. */
    public PreparedRequest<ObjectNode> message(Rpc rpc, ObjectNode fields) {
        return (destination, onReply) -> client.messages().call(destination, rpc, fields, timeoutNanos, onReply);
    }

    /** Sends a message, and continues with the body of the reply if the request succeeds. */
    public void call(Rpc rpc, ObjectNode fields, Consumer<ObjectNode> next) {
        call(message(rpc, fields), next);
    }

    /** Sends a request, and continues with the response if the request succeeds. */
    public <R> void call(PreparedRequest<R> request, Consumer<R> next) {
        request.send(node, reply -> proceed(reply, next));
    }

    /**
     * Sends a request, and after its response or timeout the same request to another node. The op has one result, since
     * both requests together should have one effect. The op lists the successful responses as {@code :answers}, and
     * continues with the first one.
     */
    public <R> void callTwice(
            PreparedRequest<R> request, String other, Function<R, @Nullable Object> shown, Consumer<R> next) {
        request.send(node, first -> {
            if (isError(first)) {
                proceed(first, next);
            } else {
                request.send(other, second -> proceedWithBoth(first, second, shown, next));
            }
        });
    }

    /** Continues after the replies to a request and to its repetition, as {@code callTwice} does. */
    public <R> void proceedWithBoth(
            Reply<R> first, Reply<R> second, Function<R, @Nullable Object> shown, Consumer<R> next) {
        Consumer<R> withOneResponse = only -> {
            extra.put(ANSWERS, Collections.singletonList(shown.apply(only)));
            next.accept(only);
        };
        for (Reply<R> reply : List.of(first, second)) {
            if (reply.problem().orElse(null) instanceof Cause.ServerError error) {
                extra.putAll(
                        new ErrorCompletions(value, onError).of(error, false).extra());
            }
        }
        if (isError(second) || isTimeout(second)) {
            // A failure of the second request says nothing about the first one.
            proceed(first, withOneResponse);
        } else if (isError(first) || isTimeout(first)) {
            proceed(second, withOneResponse);
        } else {
            proceed(
                    second,
                    repeated -> proceed(first, original -> {
                        extra.put(ANSWERS, Arrays.asList(shown.apply(original), shown.apply(repeated)));
                        next.accept(original);
                    }));
        }
    }

    private static boolean isTimeout(Reply<?> reply) {
        return reply.problem().orElse(null) instanceof Cause.Timeout;
    }

    private static boolean isError(Reply<?> reply) {
        Cause cause = reply.problem().orElse(null);
        return cause instanceof Cause.ErrorMessage
                || cause instanceof Cause.Described
                || cause instanceof Cause.ServerError;
    }

    /** Continues with the response, or ends the op if the request has not succeeded. */
    public <R> void proceed(Reply<R> reply, Consumer<R> next) {
        if (reply instanceof Reply.Succeeded<R> succeeded) {
            next.accept(succeeded.response());
        } else {
            end(new ErrorCompletions(value, onError)
                    .of(reply.problem().orElseThrow(), reply instanceof Reply.Failed<R>));
        }
    }

    public Client client() {
        return client;
    }

    /** The node to which the client is assigned. */
    public String node() {
        return node;
    }

    /** Adds an entry to the op, if it succeeds. */
    public void annotate(Keyword key, Object entry) {
        extra.put(key, entry);
    }

    public void ok(@Nullable Object result) {
        end(new Completion(OpType.OK, result, extra));
    }

    /** Ends an op that this client cannot send, so the op fails. */
    public void refuse(String reason) {
        end(Completion.error(OpType.FAIL, value, reason));
    }

    /** Ends an op that has certainly had no effect. */
    public void fail(Cause cause) {
        end(new ErrorCompletions(value, onError).of(cause, true));
    }

    /** Ends an op whose response does not show its result. The op is indeterminate, unless it only reads. */
    public void unusableReply(String reason) {
        end(new ErrorCompletions(value, onError).error(false, reason));
    }

    /** Ends an op as indeterminate. */
    public void unknown() {
        end(new Completion(OpType.INFO, value, Map.of()));
    }

    /** Ends an op with a response that the client cannot use. The op is indeterminate. */
    public void crash(String explanation) {
        end(new ErrorCompletions(value, onError).exception("java.lang.IllegalArgumentException", explanation, null));
    }

    /** Begins a part of this exchange, such as a login or one attempt, whose result does not end the op. */
    public Exchange part(Consumer<Completion> onEnd) {
        return new Exchange(client, node, value, onError, timeoutNanos, onEnd);
    }

    public void end(Completion completion) {
        if (isFinished) {
            throw new IllegalStateException("an op can end only once");
        }
        isFinished = true;
        done.accept(completion);
    }
}
