package dev.glomers.bench.client.http;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.ServerProbe;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks servers whether they are ready, by a TCP connection or by an HTTP request. If a server does not accept the
 * connection, the probe also tries one of the usual ports, so that the error can name the port at which the server
 * listens.
 */
public final class ReadinessProbe implements ServerProbe {
    private static final long TIMEOUT_NANOS = 1_000_000_000;
    private static final List<Integer> USUAL_PORTS =
            List.of(80, 3000, 3001, 4000, 5000, 5001, 7000, 8000, 8001, 8081, 8443, 8888, 9000, 9090);
    private static final HttpMessage CONNECT_ONLY = new HttpMessage("", Map.of(), "");

    private final int port;
    private final Optional<String> request;
    private final Fixes fixes;
    private final HostHeader host = new HostHeader();
    private final Map<String, HttpClient> clients = new TreeMap<>();
    private int failedConnections;
    private @Nullable Integer otherOpenPort;

    /** @param request such as {@code GET /healthz}; empty if a server is ready once it accepts connections */
    public ReadinessProbe(int port, Optional<String> request, Fixes fixes) {
        this.port = port;
        this.request = request;
        this.fixes = fixes;
    }

    @Override
    public void probe(Client own, String node, Consumer<Optional<Sentences>> done) {
        HttpClient client = clients.computeIfAbsent(node, first -> new HttpClient(own));
        HttpMessage message = request.isPresent() ? new HttpMessage(request.get(), Map.of(), "") : CONNECT_ONLY;
        host.send(new HostHeader.Route(client, node, options(port)), message, response -> false, answer -> {
            if (answer instanceof HttpAnswer.Unsent unsent) {
                tryAnotherPort(client, node, () -> done.accept(Optional.of(unreachable(unsent))));
            } else if (request.isEmpty() || isSuccess(answer)) {
                done.accept(Optional.empty());
            } else {
                done.accept(Optional.of(
                        UnexpectedResponses.protocolMismatch(port, answer).orElseGet(() -> unready(answer))));
            }
        });
    }

    private static boolean isSuccess(HttpAnswer answer) {
        return answer instanceof HttpAnswer.Reply reply && reply.message().status() / 100 == 2;
    }

    private void tryAnotherPort(HttpClient client, String node, Runnable done) {
        int other = USUAL_PORTS.get(failedConnections++ % USUAL_PORTS.size());
        client.send(node, CONNECT_ONLY, options(other), answer -> {
            if (!(answer instanceof HttpAnswer.Unsent)) {
                otherOpenPort = other;
            }
            done.run();
        });
    }

    private static HttpClient.Options options(int port) {
        return HttpClient.Options.withoutKeepAlive(port, TIMEOUT_NANOS);
    }

    private Sentences unreachable(HttpAnswer.Unsent unsent) {
        String cause = "at port " + port + ", " + unsent.why();
        if (otherOpenPort != null) {
            return new Sentences(
                    cause + ", but it listens at port " + otherOpenPort, fixes.changePort(Optional.of(otherOpenPort)));
        }
        return Sentences.withHint(
                cause,
                "look in its log for what it waits for. If it listens only at localhost, let it listen at $ADDRESS:"
                        + port + ". If it uses another port, " + fixes.changePort(Optional.empty()));
    }

    private Sentences unready(HttpAnswer answer) {
        String how = answer instanceof HttpAnswer.TimedOut
                ? "no response came within 1 s"
                : UnexpectedResponses.describe(answer);
        return new Sentences(
                "after " + request.orElseThrow() + ", " + how,
                "let it answer with a status 2xx once it is ready, or " + fixes.changeRequest());
    }
}
