package dev.glomers.bench.client.http;

import java.util.Optional;

/** The behaviour of one mocked server during one test. */
@FunctionalInterface
public interface MockHandler {
    /** Answers a request of a node. Returns empty if the mock has no route for the request. */
    Optional<HttpServer.Answer> answer(HttpMessage request);
}
