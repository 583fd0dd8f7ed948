package dev.glomers.bench.workload.generator;

/** The time since the test began, and the threads that a generator can use. */
public record Context(long timeNanos, Threads threads) {
    public Context at(long newTimeNanos) {
        return new Context(newTimeNanos, threads);
    }

    public Context with(Threads newThreads) {
        return new Context(timeNanos, newThreads);
    }
}
