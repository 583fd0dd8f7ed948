package dev.glomers.bench.client.http;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Sends the requests of one client over HTTP, and keeps the client's cookies. */
public final class HttpTransport implements Transport<HttpRequestSpec> {
    /** With these statuses, a service refuses a request because of its own state, and not because of the data. */
    private static final List<Integer> UNAVAILABLE = List.of(502, 503, 504);

    private final EventLoop loop;
    private final HttpClient client;
    private final KeepAlive keepAlive;
    private final Mistakes mistakes;
    private final CookieJar cookies;
    private final HostHeader host;
    private Optional<RoundTrip> last = Optional.empty();

    /** All transports of a test share one {@code keepAlive} and one {@code host}. */
    HttpTransport(Client client, CookieJar cookies, KeepAlive keepAlive, HostHeader host, Mistakes mistakes) {
        this.loop = client.loop();
        this.client = new HttpClient(client);
        this.cookies = cookies;
        this.keepAlive = keepAlive;
        this.host = host;
        this.mistakes = mistakes;
    }

    @Override
    public void send(String node, HttpRequestSpec request, JsonNode fields, Consumer<Reply<Response>> done) {
        CookieJar jar = cookies.named(request.cookieJar());
        HttpMessage message = new HttpRequest(fields).message(jar, loop.nowNanos());
        long timeoutNanos = request.timeout().toNanos();
        HttpClient.Options options = request.keepsAlive()
                ? new HttpClient.Options(request.port(), timeoutNanos, keepAlive, request.isReadOnly())
                : HttpClient.Options.withoutKeepAlive(request.port(), timeoutNanos);
        last = Optional.empty();
        // Only the body of an error is parsed twice.
        Predicate<HttpMessage> isExpected = response -> response.status() < 400 || isSuccess(request.outcome(response));
        host.send(new HostHeader.Route(client, node, options), message, isExpected, answer -> {
            if (answer instanceof HttpAnswer.Reply reply) {
                jar.store(message.path(), reply.message(), loop.nowNanos());
                RequestOutcome outcome = request.outcome(reply.message());
                Optional<Sentences> mistake = recordResponse(request, message.path(), reply, outcome);
                last = Optional.of(new RoundTrip(
                        message,
                        reply.message(),
                        outcome instanceof RequestOutcome.Refused,
                        cookies.serverSeconds(reply.message(), loop.nowNanos()),
                        () -> content(request, fields, reply.message(), Optional.of(ResponseBody.of(reply.message()))),
                        () -> mistake.ifPresent(advice -> mistakes.excuseResponse(request.name(), advice))));
                if (reply.message().status() == 429 && (request.isOfRound() || request.isPreparation())) {
                    // The pause before the repetition may end just as the server closes an idle connection.
                    client.releaseConnectionsTo(node);
                }
                done.accept(reply(request, fields, reply.message(), outcome));
            } else {
                UnexpectedResponses.protocolMismatch(request.port(), answer)
                        .or(() -> UnexpectedResponses.onFailure(request, node, answer))
                        .ifPresent(advice -> mistakes.count(advice.cause(), advice));
                done.accept(withoutResponse(answer));
            }
        });
    }

    /** Empty if the last request got no response. */
    public Optional<RoundTrip> lastRoundTrip() {
        return last;
    }

    public CookieJar cookies() {
        return cookies;
    }

    private static boolean isSuccess(RequestOutcome outcome) {
        return outcome instanceof RequestOutcome.Ok || outcome instanceof RequestOutcome.Absent;
    }

    private Response content(
            HttpRequestSpec request, JsonNode fields, HttpMessage response, Optional<ResponseBody> body) {
        return new HttpResponse(
                request,
                fields,
                response,
                body,
                cookies.named(request.cookieJar()).byName(loop.nowNanos()),
                mistakes);
    }

    /** Returns the mistake as which it has counted the response. */
    private Optional<Sentences> recordResponse(
            HttpRequestSpec request, String target, HttpAnswer.Reply reply, RequestOutcome outcome) {
        Optional<Sentences> mistake = request.isOfRound()
                ? Optional.empty()
                : UnexpectedResponses.onResponse(request, target, reply.message(), outcome)
                        .map(advice -> UnexpectedResponses.protocolMismatch(request.port(), reply)
                                .orElse(advice));
        if (mistake.isPresent()) {
            mistakes.countResponse(request.name(), mistake.get());
        } else if (!request.isPreparation()) {
            // A successful login does not show that the workload's other requests are right.
            mistakes.recordValidResponse();
        }
        if (isSuccess(outcome)) {
            mistakes.recordWorking(request.name());
        }
        return mistake;
    }

    private Reply<Response> reply(
            HttpRequestSpec request, JsonNode fields, HttpMessage response, RequestOutcome outcome) {
        if (isSuccess(outcome)) {
            Optional<ResponseBody> body =
                    outcome instanceof RequestOutcome.Ok ok ? Optional.of(ok.body()) : Optional.empty();
            return new Reply.Succeeded<>(content(request, fields, response, body));
        }
        if (request.isOfRound() && (response.status() < 500 || outcome instanceof RequestOutcome.Refused)) {
            return new Reply.Failed<>(new Cause.Refusal(response.status(), response.quoted()));
        }
        if (outcome instanceof RequestOutcome.Refused) {
            ErrorCode code = UNAVAILABLE.contains(response.status())
                    ? ErrorCode.TEMPORARILY_UNAVAILABLE
                    : ErrorCode.PRECONDITION_FAILED;
            return new Reply.Failed<>(new Cause.Described(code, response.quoted()));
        }
        if (outcome instanceof RequestOutcome.Unmatched && response.status() >= 500) {
            return new Reply.Indeterminate<>(new Cause.ServerError(response.status(), response.quoted()));
        }
        String problem = outcome instanceof RequestOutcome.WrongBody wrong ? wrong.problem() + " in " : "";
        return new Reply.Indeterminate<>(new Cause.Described(ErrorCode.CRASH, problem + response.quoted()));
    }

    private static Reply<Response> withoutResponse(HttpAnswer answer) {
        if (answer instanceof HttpAnswer.TimedOut) {
            return new Reply.Indeterminate<>(new Cause.Timeout());
        }
        if (answer instanceof HttpAnswer.Unsent unsent) {
            return new Reply.Failed<>(new Cause.Described(ErrorCode.TEMPORARILY_UNAVAILABLE, unsent.why()));
        }
        return new Reply.Indeterminate<>(new Cause.Described(ErrorCode.CRASH, UnexpectedResponses.describe(answer)));
    }
}
