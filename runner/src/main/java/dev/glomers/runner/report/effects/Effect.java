package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.Labeled;
import dev.glomers.runner.archive.Metric;

/**
 * What changing one condition from its first value to another value does to one metric.
 *
 * @param where the nemesis of the compared settings, as in {@code nemesis=partition}; empty unless the nemesis is another
 *     condition
 */
public record Effect(
        Metric metric, Condition condition, String from, String to, String where, Change change, Evidence evidence) {
    public enum Evidence implements Labeled {
        /** The change is beyond the noise of the seeds, and large enough to matter. */
        CLEAR,
        /** The noise is unknown, but the change is large and has the same direction in every setting. */
        CONSISTENT,
        /** The change is too small to matter, within the noise, or not consistent. */
        NONE
    }
}
