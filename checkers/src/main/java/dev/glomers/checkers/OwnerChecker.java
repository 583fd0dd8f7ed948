package dev.glomers.checkers;

import dev.glomers.checkers.history.History;

/**
 * Checks things that have one owner at a time, such as seats or names. Clients {@code acquire} and {@code release}
 * them, with the value {@code [thing owner]}. If the owner is nil or missing, it is the process. {@code list} returns a
 * map of things to their owners, or only the things. The verdict is invalid if there are
 *
 * <ul>
 *   <li>{@code :two-owners} of a thing
 *   <li>{@code :missing} things: a list lacks them, or shows another owner, although they had an owner all the time
 *   <li>{@code :not-owned} things: a list shows them, although they had no owner during that time, or not this one
 * </ul>
 *
 * <p>An owner certainly has a thing from the end of an {@code acquire} until a {@code release} begins, and certainly
 * doesn't have it from the end of a {@code release} until an {@code acquire} begins. If these two overlap, it is
 * unknown which one came last. An op without a known end overlaps all that follow. One that failed never happened,
 * though a list may show it until then. If a {@code release} of what its owner can't have is ok, then anybody may be
 * allowed to release anything, so each {@code release} counts for all owners.
 */
public final class OwnerChecker implements Checker {
    public static final AnomalyKind TWO_OWNERS =
            new AnomalyKind("two-owners", "Two clients owned the same resource at the same time.");
    public static final AnomalyKind LOST_OWNERSHIP = new AnomalyKind(
                    "lost-ownership", "A list omits an owner that held its resource during the whole request.")
            .storedAs("missing");
    public static final AnomalyKind PHANTOM_OWNER = new AnomalyKind(
                    "phantom-owner", "A list names an owner that did not hold the resource.")
            .storedAs("not-owned");

    @Override
    public Verdict check(History history) {
        return new OwnershipScan(history).verdict();
    }
}
