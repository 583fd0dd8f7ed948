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
import tools.jackson.databind.JsonNode;

/** Sends the requests of one client over HTTP, and keeps the client's cookies. */
final class HttpTransport implements Transport<HttpRequestSpec> {
    /** With these statuses, a service refuses a request because of its own state, and not because of the data. */
    private static final List<Integer> UNAVAILABLE = List.of(502, 503, 504);

    private final EventLoop loop;
    private final HttpClient client;
    private final KeepAlive keepAlive;
    private final Mistakes mistakes;
    private final CookieJar cookies;

    /** All transports of a test share one {@code keepAlive}. */
    HttpTransport(Client client, CookieJar cookies, KeepAlive keepAlive, Mistakes mistakes) {
        this.loop = client.loop();
        this.client = new HttpClient(client);
        this.cookies = cookies;
        this.keepAlive = keepAlive;
        this.mistakes = mistakes;
    }

    @Override
    public void send(String node, HttpRequestSpec request, JsonNode fields, Consumer<Reply<Response>> done) {
        HttpMessage message = new HttpRequest(fields).message(cookies, loop.nowNanos());
        long timeoutNanos = request.timeout().toNanos();
        HttpClient.Options options = request.keepsAlive()
                ? new HttpClient.Options(request.port(), timeoutNanos, keepAlive, request.isReadOnly())
                : HttpClient.Options.withoutKeepAlive(request.port(), timeoutNanos);
        client.send(node, message, options, answer -> {
            if (answer instanceof HttpAnswer.Reply reply) {
                cookies.store(message.path(), reply.message(), loop.nowNanos());
                RequestOutcome outcome = request.outcome(reply.message());
                recordResponse(request, message.path(), reply, outcome);
                done.accept(reply(request, fields, reply.message(), outcome));
            } else {
                UnexpectedResponses.protocolMismatch(request.port(), answer)
                        .or(() -> UnexpectedResponses.onFailure(request, node, answer))
                        .ifPresent(advice -> mistakes.count(advice.cause(), advice));
                done.accept(withoutResponse(answer));
            }
        });
    }

    private void recordResponse(
            HttpRequestSpec request, String target, HttpAnswer.Reply reply, RequestOutcome outcome) {
        Optional<Sentences> mistake = request.isOfRound()
                ? Optional.empty()
                : UnexpectedResponses.onResponse(request, target, reply.message(), outcome);
        if (mistake.isPresent()) {
            Sentences advice =
                    UnexpectedResponses.protocolMismatch(request.port(), reply).orElse(mistake.get());
            mistakes.countResponse(request.name(), advice);
        } else if (!request.isPreparation()) {
            // A successful login does not show that the workload's other requests are right.
            mistakes.recordValidResponse();
        }
        if (outcome instanceof RequestOutcome.Ok || outcome instanceof RequestOutcome.Absent) {
            mistakes.recordWorking(request.name());
        }
    }

    private Reply<Response> reply(
            HttpRequestSpec request, JsonNode fields, HttpMessage response, RequestOutcome outcome) {
        if (outcome instanceof RequestOutcome.Ok || outcome instanceof RequestOutcome.Absent) {
            Optional<ResponseBody> body =
                    outcome instanceof RequestOutcome.Ok ok ? Optional.of(ok.body()) : Optional.empty();
            return new Reply.Succeeded<>(
                    new HttpResponse(request, fields, response, body, cookies.byName(loop.nowNanos()), mistakes));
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
