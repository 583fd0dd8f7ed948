package dev.glomers.bench.client;

import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * Sends the requests of one client in one protocol, one request at a time.
 *
 * @param <Q> the protocol's description of a request
 */
@FunctionalInterface
public interface Transport<Q> {
    /**
     * Calls {@code done} once, at the latest after the request's timeout. The reply must be {@link Reply.Failed} only if the request certainly had no effect.
     *
     * @param node the node to which the client is assigned
     * @param values the request's {@linkplain RequestSpec#template template}, filled in
     */
    void send(String node, Q request, JsonNode values, Consumer<Reply<Response>> done);
}
