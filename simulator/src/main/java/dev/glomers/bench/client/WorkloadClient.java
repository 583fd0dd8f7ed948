package dev.glomers.bench.client;

import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Optional;

/** The client of a workload. Each process has its own instance, which may keep state between ops. */
public interface WorkloadClient {
    /** Prepares a node before the first op. Any other end than {@link Exchange#ok} crashes the test. */
    default void setUp(Exchange exchange) {
        exchange.ok(null);
    }

    /** A mistake in the workload that any client of this test has found, and that makes a verdict meaningless. */
    default Optional<Sentences> error() {
        return Optional.empty();
    }

    /**
     * Says why no request can succeed, if the responses to all clients of this test have shown that.
     *
     * @param isConclusive whether the test has ended and had no faults, so that a single mistake is enough
     */
    default Optional<Sentences> hopeless(boolean isConclusive) {
        return Optional.empty();
    }

    /** Describes a request that never succeeded, and that got a response which the workload does not account for. */
    default Optional<Sentences> mismatch() {
        return Optional.empty();
    }

    /** Probable mistakes in the workload that any client of this test has found. */
    default List<String> warnings() {
        return List.of();
    }

    /** Runs an op. Must end the exchange, unless a call fails. */
    void invoke(Op op, Exchange exchange);
}
