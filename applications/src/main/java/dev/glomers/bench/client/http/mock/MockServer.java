package dev.glomers.bench.client.http.mock;

import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.MockService;
import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.bench.client.http.HttpServer;
import dev.glomers.bench.sim.Addresses;
import dev.glomers.bench.sim.Connections;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.checkers.text.Sentences;
import java.util.Optional;
import java.util.function.Function;

/** Serves the requests that nodes send to a mock role, and reports those that the mock does not understand. */
public final class MockServer implements MockService {
    private final String name;
    private final boolean keepsAlive;
    private final Function<HttpMessage, Optional<HttpServer.Answer>> routes;
    private final Mistakes mistakes;

    /** @param routes returns empty if the mock has no route for a request */
    MockServer(
            String name,
            boolean keepsAlive,
            Function<HttpMessage, Optional<HttpServer.Answer>> routes,
            Mistakes mistakes) {
        this.name = name;
        this.keepsAlive = keepsAlive;
        this.routes = routes;
        this.mistakes = mistakes;
    }

    @Override
    public void start(EventLoop loop, Connections connections, String address, Addresses nodes) {
        HttpServer.start(loop, connections, name, address, keepsAlive, new HttpServer.Handler() {
            @Override
            public HttpServer.Answer answer(HttpMessage request) {
                return serve(request);
            }

            @Override
            public void rejected(String senderAddress, String what) {
                String sender = nodes.nodeAt(senderAddress).orElse(senderAddress);
                mistakes.count(
                        "rejected by " + name,
                        new Sentences("the mock " + name + " rejected what node " + sender + " sent: " + what, ""));
            }
        });
    }

    private HttpServer.Answer serve(HttpMessage request) {
        Optional<HttpServer.Answer> answer = routes.apply(request);
        if (answer.isPresent()) {
            return answer.get();
        }
        // Requests that differ only in their ids get one warning.
        String route = request.start().split("\\?", 2)[0].replaceAll("/[^/]*[0-9][^/]*", "/*");
        String cause = "nodes sent " + request.quotedStart() + " to " + name + ", which does not know it";
        mistakes.count(name + " " + route, new Sentences(cause, "add it below mocks"));
        return new HttpServer.Answer(0, Optional.of(Mock.response(404, null)));
    }
}
