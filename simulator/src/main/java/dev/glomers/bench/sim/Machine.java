package dev.glomers.bench.sim;

/**
 * Delays and wrong clocks of simulated machines.
 *
 * @param jitterMillis the mean time until an idle node handles a message or a timer; exponentially distributed
 * @param stallMillis the longest stall of a node, as by a scheduler or a garbage collector; the shortest is a quarter;
 *     0 for none
 * @param stallIntervalSeconds the mean time between two stalls of a node; exponentially distributed
 * @param clockDriftPpm the largest error of a clock's rate, in millionths; above 0, clocks also start at different
 *     times
 */
public record Machine(double jitterMillis, long stallMillis, double stallIntervalSeconds, long clockDriftPpm) {
    /** Without delays, and with one clock for all. */
    public static final Machine IDEAL = new Machine(0, 0, 10, 0);

    public boolean isLate() {
        return jitterMillis > 0 || stallMillis > 0;
    }
}
