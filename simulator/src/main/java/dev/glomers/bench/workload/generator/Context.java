package dev.glomers.bench.workload.generator;

import java.util.Optional;

/**
 * The time since the test began, and the threads that a generator can use.
 *
 * @param mix empty if the workload's own weights apply
 */
public record Context(long timeNanos, Threads threads, Optional<Mix> mix) {
    public Context(long timeNanos, Threads threads) {
        this(timeNanos, threads, Optional.empty());
    }

    public Context at(long newTimeNanos) {
        return new Context(newTimeNanos, threads, mix);
    }

    public Context with(Threads newThreads) {
        return new Context(timeNanos, newThreads, mix);
    }
}
