package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.http.CookieJar;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.client.http.RoundTrip;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.OpType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a user logged in. After a response that may mean that the session has ended, it logs in again. The next response
 * to the same request shows whether that was the reason. If not, such a refusal is the application's own answer, and
 * stands as long as the session is known to work.
 */
final class UserSession {
    /** How long a session counts as working after the last evidence of that. */
    private static final long TRUST_NANOS = Duration.ofSeconds(30).toNanos();

    private final Preparation login;
    private final Map<String, @Nullable Object> captured = new TreeMap<>();

    /** Each login has the variables of the first, so that the user stays the same. */
    private Map<String, @Nullable Object> loginVariables = Map.of();

    /** By the names of the requests. */
    private final Map<String, Experience> experiences = new TreeMap<>();

    /** The ops that wait for the running login. Two logins at once would overwrite each other's cookies. */
    private final List<Consumer<Boolean>> waiting = new ArrayList<>();

    private int logins;

    /** What the responses to one request have shown. */
    private static final class Experience {
        /** The statuses that a new login has not changed. */
        private final Set<Integer> ownRefusals = new TreeSet<>();

        private boolean followsLogin;
        private long trustedUntilNanos;
    }

    UserSession(Preparation login) {
        this.login = login;
    }

    /** What the last login has captured, and its result. */
    Map<String, @Nullable Object> captured() {
        return captured;
    }

    /** The number of successful logins. */
    int logins() {
        return logins;
    }

    /** A server that has started again may have lost the session, however young that is. */
    void noteRestart() {
        experiences.values().forEach(each -> each.trustedUntilNanos = 0);
    }

    boolean needsFirstLogin() {
        return logins == 0 && !login.requests().isEmpty();
    }

    /** If the login fails, the exchange ends without a call of {@code next}. */
    void logIn(RequestSender sender, Map<String, @Nullable Object> variables, Exchange exchange, Runnable next) {
        loginVariables = variables;
        new PreparationRun(login, sender, exchange).start(variables, values -> {
            captured.putAll(values);
            logins++;
            next.run();
        });
    }

    /**
     * Runs an op, and once more after a new login, if that cannot apply a write twice.
     *
     * @param attempt fills in the request with what is {@link #captured} at that time, and sends it
     */
    void run(Request request, RequestSender sender, Exchange exchange, Consumer<Exchange> attempt) {
        Consumer<Completion> end =
                result -> exchange.end(sender.turnedAway().isEmpty() ? result : result.with(Exchange.RESENT, true));
        if (request.form() instanceof RequestForm.Sent sent && HttpProtocol.isOfOtherUser(sent.spec())) {
            attempt.accept(exchange.part(end));
            return;
        }
        Experience experience = experiences.computeIfAbsent(request.name(), first -> new Experience());
        int loginsBefore = logins;
        attempt.accept(exchange.part(first -> {
            boolean mayRepeat = request.isReadOnly()
                    || sender.occasion() == Occasion.ROUND && sender.sign() != LoginSigns.Sign.REDIRECT;
            // After an indeterminate random op, a new client takes over, which logs in anyway.
            boolean isReplaced = first.type() == OpType.INFO && !mayRepeat && sender.occasion() != Occasion.ROUND;
            learn(experience, sender, exchange);
            if (isReplaced || !isInDoubt(experience, sender, exchange)) {
                end.accept(first);
                return;
            }
            RoundTrip denied = sender.lastRoundTrip().orElseThrow();
            renew(sender, exchange, loginsBefore, isRenewed -> {
                experience.followsLogin = isRenewed;
                if (isRenewed && !mayRepeat) {
                    // A round begins anew, with fresh resources.
                    sender.shared().retries().countRepetition();
                }
                if (!isRenewed || !mayRepeat) {
                    end.accept(first);
                    return;
                }
                sender.disregard(denied);
                attempt.accept(exchange.part(second -> {
                    learn(experience, sender, exchange);
                    end.accept(second);
                }));
            });
        }));
    }

    private static void learn(Experience experience, RequestSender sender, Exchange exchange) {
        sender.lastRoundTrip().ifPresent(trip -> {
            boolean isDenied = sender.sign() != LoginSigns.Sign.NONE;
            if (isDenied && experience.followsLogin) {
                experience.ownRefusals.add(trip.status());
            }
            if (isDenied ? experience.followsLogin : trip.status() < 400) {
                experience.trustedUntilNanos = exchange.client().loop().nowNanos() + TRUST_NANOS;
            }
        });
        experience.followsLogin = false;
    }

    private boolean isInDoubt(Experience experience, RequestSender sender, Exchange exchange) {
        if (login.requests().isEmpty() || sender.sign() == LoginSigns.Sign.NONE) {
            return false;
        }
        // The verdict depends on the final requests, so these are always worth a login.
        boolean isTrusted = sender.occasion() != Occasion.QUIET
                && exchange.client().loop().nowNanos() < experience.trustedUntilNanos;
        return sender.lastRoundTrip()
                .filter(trip -> !isTrusted || !experience.ownRefusals.contains(trip.status()))
                .isPresent();
    }

    /** @param loginsBefore the number of logins when the denied request was sent */
    private void renew(RequestSender sender, Exchange exchange, int loginsBefore, Consumer<Boolean> done) {
        if (logins > loginsBefore) {
            done.accept(true);
            return;
        }
        waiting.add(done);
        if (waiting.size() == 1) {
            logInAgain(sender, exchange.part(result -> {
                List<Consumer<Boolean>> all = List.copyOf(waiting);
                waiting.clear();
                all.forEach(op -> op.accept(result.type() == OpType.OK));
            }));
        }
    }

    /**
     * Logs in with the client's cookies, which may hold data such as a cart. If the server refuses that, it tries without
     * them, since a login page redirects a user whom it still knows. Ends the exchange.
     */
    void logInAgain(RequestSender sender, Exchange exchange) {
        Runnable succeed = () -> exchange.ok(null);
        Exchange withCookies = exchange.part(failure -> {
            Optional<RoundTrip> refusal = sender.lastRoundTrip()
                    .filter(trip -> trip.status() < 500
                            && !trip.request().header("cookie").isEmpty());
            if (refusal.isEmpty()) {
                exchange.end(failure);
                return;
            }
            refusal.get().excuse().run();
            CookieJar cookies = sender.cookies().orElseThrow();
            Runnable putBack = cookies.save();
            cookies.clear();
            Exchange withoutCookies = exchange.part(again -> {
                putBack.run();
                exchange.end(again);
            });
            logIn(sender, loginVariables, withoutCookies, succeed);
        });
        logIn(sender, loginVariables, withCookies, succeed);
    }
}
