package dev.glomers.bench.workload.generator;

import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.history.Op;

/**
 * Starts ops in groups, each at one moment. Computing takes no virtual time, so a request spends only a few network
 * delays in a server, and evenly spaced requests rarely meet there.
 *
 * @param meanNanos the mean time per op
 * @param dueNanos the time of the current burst
 * @param started how many of its ops have started
 */
record Bursts(Seed seed, long meanNanos, long dueNanos, int started, Generator generator) implements Generator {
    /** More requests than a server has workers only wait in its queue. */
    private static final int MAX_SIZE = 6;

    private static final int MIN_SIZE = 2;

    @Override
    public Step next(Context context) {
        Step step = generator.next(context);
        if (!(step instanceof Step.Emit emit)) {
            return step;
        }
        // The op may be planned for later, as when all other clients pause before a follow-up. It joins the burst
        // anyway.
        long time = Math.max(dueNanos, context.timeNanos());
        int drawnSize = MIN_SIZE + seed.fork("size").below(MAX_SIZE - MIN_SIZE + 1);
        int size = started + 1;
        if (size < Math.min(drawnSize, context.threads().size())) {
            return new Step.Emit(emit.plan().at(time), new Bursts(seed, meanNanos, time, size, emit.generator()));
        }
        long pauseNanos = seed.below(2 * size * meanNanos + 1);
        return new Step.Emit(
                emit.plan().at(time), new Bursts(seed.next(), meanNanos, time + pauseNanos, 0, emit.generator()));
    }

    @Override
    public long clientsWaitUntilNanos() {
        return dueNanos;
    }

    @Override
    public Generator update(Context context, Op op) {
        return Generators.updated(
                this, generator, context, op, after -> new Bursts(seed, meanNanos, dueNanos, started, after));
    }

    static Bursts of(Seed seed, long meanNanos, Generator generator) {
        return new Bursts(seed, Math.min(meanNanos, Long.MAX_VALUE / (8 * MAX_SIZE)), 0, 0, generator);
    }
}
