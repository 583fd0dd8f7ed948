package dev.glomers.bench.nemesis.point;

import java.util.Optional;

/**
 * A node is at a {@link Point}.
 *
 * @param after the previous change of the same update, if that has taken away data or a name
 * @param isInStart whether the node has sent nothing yet since its start
 * @param changeInStart counts the changes of files in that time from 1, and is 0 for any other event
 * @param isMinor whether the event most likely changes no data, such as a query or a line in a diagnostic log
 * @param delayNanos how much later a fault must begin to hit the node there; {@link #TOO_LATE} if none can
 */
public record Visit(
        String node,
        Point point,
        Optional<Point> after,
        boolean isInStart,
        int changeInStart,
        boolean isMinor,
        long delayNanos) {
    public static final long TOO_LATE = -1;

    /** The event's own task must end first. */
    public static final long AT_ONCE = 1;

    @FunctionalInterface
    interface Listener {
        /** Returns whether a fault will be injected there. */
        boolean injects(Visit visit);
    }
}
