package dev.glomers.bench.explain;

import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.text.UnitFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How long the acknowledged values of a test took to reach the last node, each from the moment when its client sent it.
 *
 * @param nanos one time for each value, in ascending order
 * @param slowest the value with the longest time
 * @param route the messages that took that value to its last node, from the client's request on
 */
public record Propagation(List<Long> nanos, int slowest, List<Hop> route) {
    /** The key of the quantiles in results.edn, below {@code :net}. */
    public static final String KEY = "propagation-times";

    /** A message. One for a paused node counts as received when the pause ends. */
    public record Hop(String src, String dest, long sentNanos, long receivedNanos) {}

    /** Maps the same quantiles as those of stable latency to milliseconds. */
    public Map<Number, Double> quantiles() {
        Map<Number, Double> millis = new LinkedHashMap<>();
        SetFullChecker.quantiles(nanos.stream().mapToLong(Long::longValue).toArray())
                .forEach((quantile, time) -> millis.put(quantile, UnitFormat.millisOf(time)));
        return millis;
    }
}
