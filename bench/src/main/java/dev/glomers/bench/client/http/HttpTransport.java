package dev.glomers.bench.client.http;

import dev.glomers.bench.client.Cause;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.Transport;
import dev.glomers.wire.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Sends the requests of one client over HTTP, and keeps the client's cookies. */
public final class HttpTransport implements Transport<HttpRequest, HttpResponse> {
    /** With these statuses, a service refuses a request because of its own state, and not because of the data. */
    private static final List<Integer> UNAVAILABLE = List.of(502, 503, 504);

    private final HttpClient client;
    private final int port;
    private final KeepAlive keepAlive;
    private final HttpDiagnostics diagnostics;
    private final CookieJar cookies = new CookieJar();

    /** All transports of a test share one {@code keepAlive} and one {@code diagnostics}. */
    public HttpTransport(HttpClient client, int port, KeepAlive keepAlive, HttpDiagnostics diagnostics) {
        this.client = client;
        this.port = port;
        this.keepAlive = keepAlive;
        this.diagnostics = diagnostics;
    }

    @Override
    public String clientId() {
        return client.id();
    }

    @Override
    public void call(String node, HttpRequest request, Consumer<Reply<HttpResponse>> done) {
        HttpMessage message = request.message(cookies, client.nowNanos());
        HttpClient.Options options =
                new HttpClient.Options(port, request.spec().timeout().toNanos(), keepAlive, request.isReadOnly());
        client.send(node, message, options, answer -> {
            if (answer instanceof HttpAnswer.Reply reply) {
                cookies.store(message.path(), reply.message(), client.nowNanos());
                Outcome outcome = request.spec().outcome(reply.message());
                diagnostics.recordResponse(request, port, reply.message(), outcome);
                done.accept(reply(reply.message(), outcome));
            } else {
                diagnostics.recordFailure(request, node, port, answer);
                done.accept(withoutResponse(answer));
            }
        });
    }

    private static Reply<HttpResponse> reply(HttpMessage response, Outcome outcome) {
        if (outcome instanceof Outcome.Ok ok) {
            return new Reply.Succeeded<>(
                    new HttpResponse(response.status(), response.headers(), Optional.of(ok.body())));
        }
        if (outcome instanceof Outcome.Absent) {
            return new Reply.Succeeded<>(new HttpResponse(response.status(), response.headers(), Optional.empty()));
        }
        if (outcome instanceof Outcome.Refused) {
            ErrorCode code = UNAVAILABLE.contains(response.status())
                    ? ErrorCode.TEMPORARILY_UNAVAILABLE
                    : ErrorCode.PRECONDITION_FAILED;
            return new Reply.Failed<>(new Cause.Described(code, response.quoted()));
        }
        String problem = outcome instanceof Outcome.WrongBody wrong ? wrong.problem() + " in " : "";
        return new Reply.Indeterminate<>(new Cause.Described(ErrorCode.CRASH, problem + response.quoted()));
    }

    private static Reply<HttpResponse> withoutResponse(HttpAnswer answer) {
        if (answer instanceof HttpAnswer.TimedOut) {
            return new Reply.Indeterminate<>(new Cause.Timeout());
        }
        if (answer instanceof HttpAnswer.Unsent unsent) {
            return new Reply.Failed<>(new Cause.Described(ErrorCode.TEMPORARILY_UNAVAILABLE, unsent.why()));
        }
        return new Reply.Indeterminate<>(new Cause.Described(ErrorCode.CRASH, HttpAdvice.describe(answer)));
    }

    @Override
    public void close() {
        client.close();
    }
}
