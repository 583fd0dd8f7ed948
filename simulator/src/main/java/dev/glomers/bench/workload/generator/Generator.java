package dev.glomers.bench.workload.generator;

import dev.glomers.checkers.history.Op;

/**
 * An immutable source of ops. For the same context, it always returns the same op, since its randomness is part of it.
 *
 * @see <a href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/generator.clj">jepsen.generator</a>
 */
public interface Generator {
    Step next(Context context);

    /** Clients begin no op before this time, whatever ends until then. 0 if that is not certain. */
    default long clientsWaitUntilNanos() {
        return 0;
    }

    /**
     * The generator after an op was invoked or completed. In the context, the thread of a completed op is free again.
     */
    default Generator update(Context context, Op op) {
        return this;
    }
}
