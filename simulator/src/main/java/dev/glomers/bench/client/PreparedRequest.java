package dev.glomers.bench.client;

import java.util.function.Consumer;

/**
 * A request that is ready to be sent to any node and more than once.
 *
 * @param <R> the type of a successful response
 */
@FunctionalInterface
public interface PreparedRequest<R> {
    void send(String node, Consumer<Reply<R>> done);
}
