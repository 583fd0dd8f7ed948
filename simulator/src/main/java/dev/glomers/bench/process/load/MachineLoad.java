package dev.glomers.bench.process.load;

import dev.glomers.checkers.text.Plural;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The load of the machine while a test ran on the wall clock.
 *
 * @param seconds the number of measured seconds; 0 if the system has no such metrics
 * @param disturbedSeconds the number of seconds in which other programs used more than {@value #TOLERABLE_SHARE} of the
 *     cores, or a CPU limit stopped the test for more than this part of the time
 * @param busyElsewhere the average share of all cores that other programs used, 0 to 1
 * @param clockLagMillis how late timers were: the quantiles 0.5, 0.95, 0.99 and 1
 */
public record MachineLoad(
        int seconds,
        int disturbedSeconds,
        double busyElsewhere,
        int cores,
        SortedMap<Double, Double> clockLagMillis,
        Starvation nodes) {
    /**
     * The seconds in which a thread of a node never slept, and often had to wait for a CPU. None are measured if
     * threads can't be seen.
     */
    public record Starvation(int seconds, int starvedSeconds) {
        /** Whether nodes may have been behind with their work for most of the time. */
        public boolean isUsual() {
            return starvedSeconds * 4 >= seconds;
        }
    }

    /** A browser and a desktop use less than this of the cores, a build uses more. */
    static final double TOLERABLE_SHARE = 0.25;

    /** Nodes that expect a response within less than this send everything again. */
    private static final double SHORT_TIMEOUT_MILLIS = 100;

    public MachineLoad {
        clockLagMillis = Collections.unmodifiableSortedMap(new TreeMap<>(clockLagMillis));
    }

    public MachineLoad withClockLag(SortedMap<Double, Double> millis) {
        return new MachineLoad(seconds, disturbedSeconds, busyElsewhere, cores, millis, nodes);
    }

    public double disturbedShare() {
        return seconds == 0 ? 0 : (double) disturbedSeconds / seconds;
    }

    /**
     * Whether other programs may have worsened the metrics: they disturbed more than a tenth of the time, and 3 s or
     * more.
     */
    public boolean isDisturbed() {
        return disturbedSeconds >= 3 && disturbedSeconds * 10 > seconds;
    }

    /**
     * Whether other programs may explain any metric: nodes were behind, or often sent again too early, which slowed
     * them down further.
     */
    public boolean explainsAll() {
        return nodes.isUsual() || busyElsewhere > 0.5 && clockLagMillis.getOrDefault(0.99, 0.0) > SHORT_TIMEOUT_MILLIS;
    }

    /** Says what disturbed the test. The text can follow "because": {@code other programs used 2.3 of 4 cores}. */
    public String reason() {
        return busyElsewhere > TOLERABLE_SHARE
                ? "other programs used " + ofCores(busyElsewhere * cores, cores)
                : "other programs or a CPU limit slowed it down for " + disturbedSeconds + " of " + seconds + " s";
    }

    public String describe() {
        return "the machine was busy with other things for " + disturbedSeconds + " of " + seconds + " s ("
                + ofCores(busyElsewhere * cores, cores) + " on average), so latencies and rates may be worse than the"
                + " nodes' own; run it again on a quiet machine";
    }

    /** {@code 2.3 of 4 cores}, {@code 0.6 of 1 core} */
    public static String ofCores(double used, int cores) {
        return String.format(Locale.ROOT, "%.1f of %s", used, Plural.of(cores, "core"));
    }
}
