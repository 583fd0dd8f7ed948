package dev.glomers.bench.nemesis;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** What a fault does to messages, to each independently of the others, and how the history shows it as EDN. */
record MessageFault(Map<Keyword, @Nullable Object> edn, Change change) {
    private static final int PERCENT = 100;
    private static final double NANOS_PER_MILLI = 1e6;

    @FunctionalInterface
    interface Change {
        /**
         * Changes the delays of the copies of a message that was just sent. {@code another} draws the delay of another
         * copy.
         */
        List<Long> apply(List<Long> delaysNanos, RandomGenerator random, LongSupplier another);
    }

    static MessageFault loss(int percent) {
        return new MessageFault(
                Edn.map("percent", percent),
                (delaysNanos, random, another) -> delaysNanos.stream()
                        .filter(delay -> random.nextInt(PERCENT) >= percent)
                        .toList());
    }

    static MessageFault duplicate(int percent) {
        return new MessageFault(Edn.map("percent", percent), (delaysNanos, random, another) -> {
            List<Long> delays = new ArrayList<>(delaysNanos);
            if (random.nextInt(PERCENT) < percent) {
                delays.add(another.getAsLong());
            }
            return delays;
        });
    }

    /** Normally distributed delays with this mean and this standard deviation. */
    static MessageFault slow(int meanMs, int jitterMs) {
        Keyword normal = Keyword.of("normal");
        return new MessageFault(
                Edn.map("mean-ms", meanMs, "jitter-ms", jitterMs, "distribution", normal),
                (delaysNanos, random, another) -> delaysNanos.stream()
                        .map(delay -> {
                            double millis = meanMs + jitterMs * standardNormal(random);
                            return delay + Math.max(0, (long) (millis * NANOS_PER_MILLI));
                        })
                        .toList());
    }

    /** By the Box-Muller method. StrictMath gives the same bits on every JVM. */
    private static double standardNormal(RandomGenerator random) {
        double radius = StrictMath.sqrt(-2 * StrictMath.log(1 - random.nextDouble()));
        return radius * StrictMath.cos(2 * Math.PI * random.nextDouble());
    }
}
