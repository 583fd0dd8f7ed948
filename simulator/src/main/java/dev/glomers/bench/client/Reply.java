package dev.glomers.bench.client;

import java.util.Optional;
import java.util.function.Function;

/**
 * How a request ended.
 *
 * @param <R> the type of a successful response
 */
public sealed interface Reply<R> {
    record Succeeded<R>(R response) implements Reply<R> {}

    /** The request certainly had no effect. */
    record Failed<R>(Cause cause) implements Reply<R> {}

    /** The request may have had an effect, or may still have one. */
    record Indeterminate<R>(Cause cause) implements Reply<R> {}

    /** Why the request did not succeed. Empty if it did. */
    default Optional<Cause> problem() {
        if (this instanceof Failed<R> failed) {
            return Optional.of(failed.cause());
        }
        return this instanceof Indeterminate<R> indeterminate ? Optional.of(indeterminate.cause()) : Optional.empty();
    }

    /** Converts a successful response, and keeps any other reply. */
    default <T> Reply<T> map(Function<R, T> conversion) {
        if (this instanceof Succeeded<R> succeeded) {
            return new Succeeded<>(conversion.apply(succeeded.response()));
        }
        Cause cause = problem().orElseThrow();
        return this instanceof Failed<R> ? new Failed<>(cause) : new Indeterminate<>(cause);
    }
}
