package dev.glomers.bench.sim;

import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * How long messages between servers take, and whether one may overtake another, which can't happen in Maelstrom
 * ({@link Inbox}).
 */
public record Latency(Distribution distribution, long meanMillis, boolean overtakes) {
    /** One of 20 messages is a straggler, and takes 20 times the mean on average. */
    private static final int STRAGGLERS = 20;

    /** As in Maelstrom, messages don't overtake one another. */
    public Latency(Distribution distribution, long meanMillis) {
        this(distribution, meanMillis, false);
    }

    /** The shapes of {@code --latency-dist}. */
    public enum Distribution {
        CONSTANT,
        /** Between 0 and twice the mean. */
        UNIFORM,
        EXPONENTIAL,
        /** Mostly 0, rarely very long. Not in Maelstrom. */
        STRAGGLERS,
        /**
         * Uniform, but some messages are very late: about as many of each type, however rare it is. Not in Maelstrom.
         */
        LATECOMERS;

        /** The name on the command line. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** No message between servers has a lower latency. */
    public long leastMillis() {
        return distribution == Distribution.CONSTANT ? meanMillis : 0;
    }

    /**
     * Draws whether the n-th message of its type, from 1, is late: of the first ones, every second; after n, one of 2 +
     * n / 4.
     */
    boolean drawIsLate(int sent, RandomGenerator random) {
        return random.nextInt(2 + sent / 4) == 0;
    }

    /** A latecomer takes 20 times the mean on average. */
    long drawLateMillis(RandomGenerator random) {
        return random.nextLong(1 + 2 * 20 * meanMillis);
    }

    /** Draws a latency, rounded down as in Maelstrom. */
    public long drawMillis(RandomGenerator random) {
        return switch (distribution) {
            case CONSTANT -> meanMillis;
            case UNIFORM, LATECOMERS -> meanMillis == 0 ? 0 : random.nextLong(2 * meanMillis);
            // StrictMath: the same bits on every JVM.
            case EXPONENTIAL -> (long) (-StrictMath.log(1 - random.nextDouble()) * meanMillis);
            case STRAGGLERS ->
                meanMillis == 0 || random.nextInt(STRAGGLERS) > 0 ? 0 : random.nextLong(2 * STRAGGLERS * meanMillis);
        };
    }
}
