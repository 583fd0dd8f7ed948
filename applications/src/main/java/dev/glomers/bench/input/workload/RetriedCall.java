package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.CrashWatch;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.PreparedRequest;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.Response;
import dev.glomers.checkers.history.OpType;
import dev.glomers.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request with {@code twice} to a server. The retry follows a success, and any reply that leaves the outcome open. If
 * a node has crashed meanwhile, the client goes on until the system answers, as real clients do.
 */
final class RetriedCall {
    /** A correct service may forget an idempotency key after a minute. */
    private static final Duration LIMIT = Duration.ofSeconds(50);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Request request;
    private final RequestSender sender;
    private final UserSession session;
    private final Exchange exchange;
    private final Supplier<PreparedRequest<Response>> call;
    private final String otherNode;
    private final PostponedRetries postponed;
    private final CrashWatch crashes;
    private final long startNanos;
    private boolean hasLoggedIn;

    /** @param call fills in the request with the session's current variables */
    RetriedCall(
            Request request,
            RequestSender sender,
            UserSession session,
            Exchange exchange,
            Supplier<PreparedRequest<Response>> call,
            String otherNode) {
        this.request = request;
        this.sender = sender;
        this.session = session;
        this.exchange = exchange;
        this.call = call;
        this.otherNode = otherNode;
        this.postponed = sender.shared().postponedRetries().orElseThrow();
        this.crashes = exchange.client().watchCrashes();
        this.startNanos = nowNanos();
    }

    /** @param shown makes what the op lists of a response */
    void send(Function<Response, @Nullable Object> shown, Consumer<Response> next) {
        call.get().send(exchange.node(), first -> {
            Consumer<Reply<Response>> done = second -> exchange.proceedWithBoth(first, second, shown, next);
            boolean hasSucceeded = first.problem().isEmpty();
            if (first instanceof Reply.Failed || !hasSucceeded && isAnswer(first)) {
                exchange.proceed(first, next);
            } else if (hasSucceeded
                    && sender.occasion() == Occasion.RANDOM_OP
                    && crashes.expectsCrash()
                    && postponed.acquire(request, nowNanos())) {
                retryAfterRestart(done);
            } else {
                retry(done);
            }
        });
    }

    private void retryAfterRestart(Consumer<Reply<Response>> done) {
        if (crashes.restarted().isEmpty() && isWithin(crashes.hasSeenCrash() ? LIMIT : PostponedRetries.WAIT)) {
            exchange.client().after(PAUSE, () -> retryAfterRestart(done));
        } else {
            postponed.release(nowNanos());
            retry(done);
        }
    }

    private void retry(Consumer<Reply<Response>> done) {
        List<String> restarted = crashes.restarted();
        String node = restarted.stream()
                .filter(sender.shared().clients().nodes()::contains)
                .findFirst()
                .orElse(otherNode);
        call.get().send(node, reply -> {
            boolean lacksSession = sender.sign() != LoginSigns.Sign.NONE && session.logins() > 0 && !hasLoggedIn;
            boolean goesOn = crashes.hasSeenCrash() && isWithin(LIMIT);
            if (goesOn && lacksSession) {
                sender.lastRoundTrip().ifPresent(sender::disregard);
                session.logInAgain(sender, exchange.part(login -> {
                    hasLoggedIn = login.type() == OpType.OK;
                    retryLater(done);
                }));
            } else if (goesOn && !isAnswer(reply)) {
                retryLater(done);
            } else {
                if (!restarted.isEmpty() && hasReachedData(reply)) {
                    exchange.annotate(Exchange.RETRIED_AFTER_RESTART, true);
                    postponed.countAfterRestart(request);
                }
                done.accept(reply);
            }
        });
    }

    private void retryLater(Consumer<Reply<Response>> done) {
        exchange.client().after(PAUSE, () -> retry(done));
    }

    /** Without HTTP, a refusal may also come from a driver or a database that is not ready, so only a success is certain. */
    private boolean isAnswer(Reply<Response> reply) {
        return reply.problem().isEmpty()
                || sender.lastRoundTrip().filter(trip -> trip.status() < 500).isPresent();
    }

    /** A system may refuse a retry because it knows the request. Without HTTP, such a refusal has lasted until the limit. */
    private boolean hasReachedData(Reply<Response> reply) {
        boolean isUnavailable = reply.problem().orElse(null) instanceof Cause.Described error
                && error.name() == ErrorCode.TEMPORARILY_UNAVAILABLE;
        return reply.problem().isEmpty()
                || sender.lastRoundTrip()
                        .map(trip -> trip.status() < 500 && trip.status() != 401 && !trip.isRateLimited())
                        .orElse(reply instanceof Reply.Failed && !isUnavailable);
    }

    private boolean isWithin(Duration limit) {
        return nowNanos() - startNanos < limit.toNanos();
    }

    private long nowNanos() {
        return exchange.client().loop().nowNanos();
    }
}
