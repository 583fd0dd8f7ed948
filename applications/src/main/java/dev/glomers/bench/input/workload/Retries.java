package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.client.http.RoundTrip;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.checkers.text.Sentences;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Decides for the clients of a test whether to send a request again that a server has turned away for now, and when. */
final class Retries {
    private static final String RATE_LIMIT = "rate limit";
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    /** How long a service may listen before it works: seven doubling pauses. */
    private static final Duration START_TIME = Duration.ofSeconds(127);

    /** A service that has yet to create its first user or its routes answers with these. */
    private static final List<Integer> EARLY_REFUSALS = List.of(400, 401, 403, 404);

    /** A test has only one such pause, since further attempts with a wrong password could lock the account. */
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(30);

    private final Mistakes mistakes;

    /** The requests whose limit has outlasted a client's patience. It is a quota, so nobody waits for it again. */
    private final Set<String> exhausted = new TreeSet<>();

    /** The requests of the setup that make the state from which a check starts, such as a bank's total. */
    private final List<String> initialWrites;

    /** A limit that a read has met too protects the whole service, and is no rule of one write. */
    private boolean isLimitGeneral;

    private boolean hasPausedAfterRefusal;
    private int repetitions;

    Retries(Mistakes mistakes, Preparation setUp, Preparation login) {
        this.initialWrites = setUp.requests().stream()
                .filter(request -> !createsUserOf(login, request))
                .map(Request::name)
                .toList();
        this.mistakes = mistakes;
    }

    /** Whether a request sends a name and a password of the login. A second user with that name changes no verdict. */
    private static boolean createsUserOf(Preparation login, Request request) {
        List<String> sent = textsInBodyOf(request);
        return login.requests().stream()
                .anyMatch(step ->
                        textsInBodyOf(step).stream().filter(sent::contains).count() >= 2);
    }

    private static List<String> textsInBodyOf(Request request) {
        JsonNode constants =
                EdnJson.of(RequestSender.sent(request).spec().template().fill(variable -> null));
        return textsIn(HttpProtocol.bodyIn(constants)).toList();
    }

    private static Stream<String> textsIn(JsonNode value) {
        return value.isString()
                ? Stream.of(value.stringValue())
                : value.valueStream().flatMap(Retries::textsIn);
    }

    void countRepetition() {
        repetitions++;
    }

    int repetitions() {
        return repetitions;
    }

    /** The attempts to send one request. */
    final class Series {
        private final Request request;
        private final Occasion occasion;
        private final boolean isPreparation;
        private final Duration patience;
        private Duration waited = Duration.ZERO;
        private Duration backOff = FIRST_PAUSE;

        /** @param isPreparation whether the request belongs to the setup or the login */
        Series(Request request, Occasion occasion, boolean isPreparation, Client client) {
            this.request = request;
            this.occasion = occasion;
            this.isPreparation = isPreparation;
            this.patience = occasion == Occasion.RANDOM_OP ? Duration.ZERO : client.patience();
        }

        /** The pause before the next attempt, after one that has not succeeded. Empty if the reply stands. */
        Optional<Duration> pauseAfter(Reply<?> reply, Optional<RoundTrip> trip) {
            if (trip.filter(RoundTrip::isRateLimited).isPresent()) {
                return afterRateLimit(trip.get());
            }
            boolean isRefused =
                    trip.filter(each -> EARLY_REFUSALS.contains(each.status())).isPresent();
            if (isPreparation && isRefused && !hasPausedAfterRefusal) {
                hasPausedAfterRefusal = true;
                return pause(PAUSE_AFTER_REFUSAL, patience);
            }
            if (isPreparation && trip.filter(this::mayActTwice).isPresent()) {
                return Optional.empty();
            }
            // Without a response, a request has failed for certain only if it got no connection.
            boolean mayBeStarting = trip.map(each -> each.status() >= 500).orElse(reply instanceof Reply.Failed);
            return isPreparation && mayBeStarting
                    ? pause(Duration.ZERO, Collections.min(List.of(START_TIME, patience)))
                    : Optional.empty();
        }

        /** The check {@code serial} assumes nothing about the initial state, but other checks do. */
        private boolean mayActTwice(RoundTrip trip) {
            return occasion != Occasion.ROUND
                    && initialWrites.contains(request.name())
                    && trip.status() != 503
                    && trip.request().start().matches("(POST|PATCH) .*");
        }

        private Optional<Duration> afterRateLimit(RoundTrip trip) {
            if (request.isReadOnly()) {
                isLimitGeneral = true;
                mistakes.withdrawRemark(RATE_LIMIT);
            }
            boolean isWrite = !isPreparation && !request.isReadOnly();
            // In a round, refused says that the limit is a rule under test. Elsewhere, it vouches that there was no
            // effect.
            boolean mayRepeatWrite = occasion == Occasion.ROUND ? !trip.isDeclaredRefusal() : trip.isDeclaredRefusal();
            if (isWrite && !mayRepeatWrite || patience.isZero() || exhausted.contains(request.name())) {
                return Optional.empty();
            }
            Optional<Duration> pause = pause(trip.retryAfter(), patience);
            if (pause.isEmpty()) {
                exhausted.add(request.name());
                mistakes.remark(
                        "quota",
                        new Sentences(
                                request.name() + " met a limit that lasts longer than a client waits",
                                "raise the limit for the test",
                                "The last response: " + trip.response().quoted()));
            } else if (isWrite && occasion == Occasion.ROUND && !isLimitGeneral) {
                // The text is the same in all tests, so that a hunt shows it once.
                mistakes.remark(
                        RATE_LIMIT,
                        Sentences.withHint(
                                "A write got status " + trip.status() + ", so the client waited and sent it again",
                                "to test the limit itself, write refused: " + trip.status() + " below that request"));
            }
            return pause;
        }

        private Optional<Duration> pause(Duration asked, Duration limit) {
            Duration pause = Collections.max(List.of(asked, backOff));
            backOff = backOff.multipliedBy(2);
            waited = waited.plus(pause);
            return waited.compareTo(limit) <= 0 ? Optional.of(pause) : Optional.empty();
        }
    }
}
