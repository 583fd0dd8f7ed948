package dev.glomers.bench.client.http.mock;

import dev.glomers.bench.client.http.HttpDiagnostics;
import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.bench.client.http.HttpServer;
import dev.glomers.bench.client.http.MockHandler;
import dev.glomers.bench.sim.Addresses;
import dev.glomers.checkers.advice.Advice;
import java.util.Optional;

/** Serves the requests that nodes send to a mock role, and reports those that the mock does not understand. */
public final class MockServer implements HttpServer.Handler {
    private final String name;
    private final MockHandler routes;
    private final Addresses nodes;
    private final HttpDiagnostics diagnostics;

    public MockServer(String name, MockHandler routes, Addresses nodes, HttpDiagnostics diagnostics) {
        this.name = name;
        this.routes = routes;
        this.nodes = nodes;
        this.diagnostics = diagnostics;
    }

    @Override
    public HttpServer.Answer answer(HttpMessage request) {
        Optional<HttpServer.Answer> answer = routes.answer(request);
        if (answer.isPresent()) {
            return answer.get();
        }
        // Requests that differ only in their ids get one warning.
        String route = request.start().split("\\?", 2)[0].replaceAll("/[^/]*[0-9][^/]*", "/*");
        String cause = "nodes sent " + request.quotedStart() + " to " + name + ", which does not know it";
        diagnostics.recordMistake(name + " " + route, new Advice(cause, "add it below mocks"));
        return new HttpServer.Answer(0, Optional.of(Mock.response(404, null)));
    }

    @Override
    public void rejected(String senderAddress, String what) {
        String sender = nodes.nodeAt(senderAddress).orElse(senderAddress);
        Advice advice = new Advice("the mock " + name + " rejected what node " + sender + " sent: " + what, "");
        diagnostics.recordMistake("rejected by " + name, advice);
    }
}
