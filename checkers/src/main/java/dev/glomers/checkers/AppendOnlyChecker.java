package dev.glomers.checkers;

import dev.glomers.checkers.history.History;

/**
 * Checks a log to which clients {@code append} distinct entries, and whose {@code read} returns all of them in order.
 * Reads may be out of date, except for the last ones, marked {@code :final? true}. Without these, an entry only counts
 * as lost if a read shows later ones. The verdict is invalid if there are
 *
 * <ul>
 *   <li>{@code :forked} logs: two reads have different entries at the same position
 *   <li>{@code :duplicated} entries, or {@code :unexpected} ones, which nobody had appended
 *   <li>{@code :disordered} entries: one is before another that had been acknowledged when it was appended
 *   <li>{@code :lost} entries, which had been acknowledged: a final read lacks them
 * </ul>
 */
public final class AppendOnlyChecker implements Checker {
    public static final AnomalyKind FORKED_LOG = new AnomalyKind(
                    "forked-log", "Two reads of a log have different entries at the same position.")
            .storedAs("forked");
    public static final AnomalyKind REORDERED_ELEMENT = new AnomalyKind(
                    "reordered-element",
                    "An element comes before another one that was acknowledged before its own write began.")
            .storedAs("disordered");

    @Override
    public Verdict check(History history) {
        return new AppendOnlyScan(history).verdict();
    }
}
