package dev.glomers.bench.sim;

import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The delays and the clock of one node on a {@link Machine}. Draws nothing for {@link Machine#IDEAL}. */
public final class NodeTime {
    public static final NodeTime IDEAL = new NodeTime(Machine.IDEAL, purpose -> new SplittableRandom(0));
    private static final double NANOS_PER_MILLI = 1e6;

    /** The shortest stall as a part of the longest. */
    private static final double SHORTEST = 0.25;

    private final Machine machine;
    private final RandomGenerator jitter;
    private final RandomGenerator stalls;
    private final long offsetNanos;
    private final double rate;
    private long stallBeginNanos;
    private long stallEndNanos;

    /** @param random creates a source of randomness for a purpose */
    public NodeTime(Machine machine, Function<String, RandomGenerator> random) {
        this.machine = machine;
        this.jitter = random.apply("jitter");
        this.stalls = random.apply("stalls");
        if (machine.clockDriftPpm() > 0) {
            RandomGenerator clock = random.apply("clock");
            // Clocks begin up to an hour apart.
            this.offsetNanos = clock.nextLong(3_600_000_000_000L);
            this.rate = 1 + machine.clockDriftPpm() * (2 * clock.nextDouble() - 1) / 1e6;
        } else {
            this.offsetNanos = 0;
            this.rate = 1;
        }
    }

    boolean isLate() {
        return machine.isLate();
    }

    /**
     * Draws how long the node takes to handle a message or timer that arrives now. Must be called in the order of time.
     */
    long drawWakeUpNanos(long nowNanos) {
        long at = nowNanos + exponential(jitter, machine.jitterMillis() * NANOS_PER_MILLI);
        if (machine.stallMillis() > 0) {
            while (stallEndNanos <= at) {
                drawStall();
            }
            at = stallBeginNanos <= at ? stallEndNanos : at;
        }
        return at - nowNanos;
    }

    private void drawStall() {
        stallBeginNanos = stallEndNanos + exponential(stalls, machine.stallIntervalSeconds() * 1e9);
        double share = SHORTEST + (1 - SHORTEST) * stalls.nextDouble();
        stallEndNanos = stallBeginNanos + 1 + (long) (share * machine.stallMillis() * NANOS_PER_MILLI);
    }

    private static long exponential(RandomGenerator random, double mean) {
        // StrictMath: the same bits on every JVM.
        return (long) (-StrictMath.log(1 - random.nextDouble()) * mean);
    }

    /** The time on the node's clock, given that of the event loop. */
    public long clockNanos(long loopNanos) {
        return offsetNanos + (rate == 1 ? loopNanos : (long) (loopNanos * rate));
    }

    /** The time on the event loop, given that on the node's clock. */
    public long loopTimeNanos(long clockNanos) {
        return loopNanos(clockNanos - offsetNanos);
    }

    /** How long a duration on the node's clock is on that of the event loop. */
    long loopNanos(long clockNanos) {
        return rate == 1 ? clockNanos : (long) StrictMath.ceil(clockNanos / rate);
    }
}
