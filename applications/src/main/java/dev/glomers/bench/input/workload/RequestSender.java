package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.PreparedRequest;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.http.CookieJar;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.client.http.HttpTransport;
import dev.glomers.bench.client.http.RoundTrip;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.client.template.UnresolvedVariables.Filled;
import dev.glomers.bench.client.template.UnresolvedVariables.Need;
import dev.glomers.bench.client.template.UnresolvedVariables.Use;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Fills in the requests of one client, hands them to their protocols, repeats them as {@link Retries} says, and turns the responses into results. */
final class RequestSender {
    private final DefinedClient.Shared shared;

    /** Those that this client has used, by the keys of their protocols. */
    private final Map<String, ProtocolRequests.Channel<?>> channels = new TreeMap<>();

    private Occasion occasion = Occasion.QUIET;

    /** The responses in the current op after which a request was sent again. */
    private final List<RoundTrip> turnedAway = new ArrayList<>();

    private int loginStep;
    private Optional<RoundTrip> last = Optional.empty();
    private LoginSigns.Sign sign = LoginSigns.Sign.NONE;

    RequestSender(DefinedClient.Shared shared) {
        this.shared = shared;
    }

    /** Fills in a request's template. If there is a problem, the request must not be sent. */
    Filled fill(Request request, Map<String, ? extends @Nullable Object> variables) {
        return fill(request, sent(request).spec().template(), variables);
    }

    /** The same with another form of its template. */
    Filled fill(Request request, Template template, Map<String, ? extends @Nullable Object> variables) {
        Use use = new Use("the request " + request.name(), "the request was not sent", "correct the variable");
        return shared.variables().fill(template, variables, use, Need.REQUIRED);
    }

    /** Begins an op or a setup. */
    void begin(Occasion next) {
        occasion = next;
        turnedAway.clear();
        last = Optional.empty();
        sign = LoginSigns.Sign.NONE;
    }

    DefinedClient.Shared shared() {
        return shared;
    }

    Occasion occasion() {
        return occasion;
    }

    List<RoundTrip> turnedAway() {
        return List.copyOf(turnedAway);
    }

    /** Empty if the last request got no HTTP response. */
    Optional<RoundTrip> lastRoundTrip() {
        return last;
    }

    /** What the last response to the op itself says about the session. */
    LoginSigns.Sign sign() {
        return sign;
    }

    /** Notes that the last request was a successful one of the login. */
    void noteLoginStep() {
        last.ifPresent(trip -> loginStep = shared.loginSigns().learn(trip));
    }

    /** Notes that a response does not count, because its request is sent again. */
    void disregard(RoundTrip trip) {
        trip.excuse().run();
        turnedAway.add(trip);
        shared.retries().countRepetition();
    }

    /** Empty until the client has sent an HTTP request. */
    Optional<CookieJar> cookies() {
        return Optional.ofNullable(channels.get(HttpProtocol.KEY))
                .flatMap(channel -> channel.http())
                .map(HttpTransport::cookies);
    }

    /**
     * Prepares the request of an op.
     *
     * @param values the filled-in template
     */
    PreparedRequest<Response> prepare(Request request, JsonNode values, Client client) {
        PreparedRequest<Response> call = withRetries(request, values, client, false);
        if (!client.mayRetry() && occasion != Occasion.ROUND) {
            return call;
        }
        return (node, done) -> call.send(node, reply -> {
            boolean isAcknowledged = reply.problem().isEmpty();
            sign = last.map(trip -> shared.loginSigns().observe(request, trip, isAcknowledged, loginStep))
                    .orElse(LoginSigns.Sign.NONE);
            done.accept(isAcknowledged && sign != LoginSigns.Sign.NONE ? askedToLogIn(last.orElseThrow()) : reply);
        });
    }

    private static Reply<Response> askedToLogIn(RoundTrip trip) {
        return new Reply.Indeterminate<>(
                new Cause.Refusal(trip.status(), trip.response().quotedStart() + ", which asks for a login"));
    }

    /** Prepares a request of the setup or the login. */
    PreparedRequest<Response> prepareStep(Request request, JsonNode values, Client client) {
        return withRetries(request, values, client, true);
    }

    private PreparedRequest<Response> withRetries(
            Request request, JsonNode values, Client client, boolean isPreparation) {
        RequestForm.Sent sent = sent(request);
        ProtocolRequests.Channel<?> channel = channels.computeIfAbsent(
                sent.protocol().key(),
                key -> Objects.requireNonNull(shared.transports().get(key)).apply(client));
        Retries.Series attempts = shared.retries().new Series(request, occasion, isPreparation, client);
        return new PreparedRequest<>() {
            @Override
            public void send(String node, Consumer<Reply<Response>> done) {
                channel.send(node, sent.number(), values, reply -> {
                    last = channel.http().flatMap(HttpTransport::lastRoundTrip);
                    Optional<Duration> pause =
                            reply.problem().isPresent() && channel.http().isPresent()
                                    ? attempts.pauseAfter(reply, last)
                                    : Optional.empty();
                    if (pause.isEmpty()) {
                        done.accept(reply);
                        return;
                    }
                    last.ifPresent(RequestSender.this::disregard);
                    client.log("Client %s sends %s again in %s s, since it got %s"
                            .formatted(
                                    client.id(),
                                    request.name(),
                                    pause.get().toSeconds(),
                                    last.map(trip -> trip.response().quoted()).orElse("no connection")));
                    client.after(pause.get(), () -> send(node, done));
                });
            }
        };
    }

    static RequestForm.Sent sent(Request request) {
        if (request.form() instanceof RequestForm.Sent sent) {
            return sent;
        }
        throw new IllegalStateException("No client sends " + request.name());
    }

    @Nullable
    Object defaultResult(Request request, Response response, @Nullable Object sent) {
        return response.defaultResult(sent, shared.singleValueReads().contains(request.name()));
    }

    /** The value of an op that succeeded. */
    Filled result(Request request, Map<String, @Nullable Object> variables, Response response) {
        if (request.result().isEmpty()) {
            return new Filled(defaultResult(request, response, variables.get(Template.VALUE)), Optional.empty());
        }
        Map<String, @Nullable Object> known = new TreeMap<>(variables);
        response.addVariables(known);
        if (response.isAbsent()) {
            return new Filled(request.result().get().with(known), Optional.empty());
        }
        String fix = "correct the variable";
        if (request.isReadOnly() && sent(request).protocol().keys().has("absent")) {
            fix += ", or if such a response means that there is no value, match it with absent";
        }
        String consequence = request.isReadOnly() ? "the op failed" : "the outcome of the op is indeterminate";
        Use use = new Use("the result of " + request.name(), consequence, fix);
        Need need = shared.variables().isWritten(variables.get(Template.KEY))
                ? Need.REQUIRED_AFTER_WRITE
                : Need.REQUIRED_BUT_LISTS;
        return shared.variables().fill(request.result().get(), known, use, need);
    }
}
