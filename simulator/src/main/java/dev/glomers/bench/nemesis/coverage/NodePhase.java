package dev.glomers.bench.nemesis.coverage;

/** What a node is busy with. The same call counts as another injection point in each phase. */
public enum NodePhase {
    /** It serves requests, so its points come again and again. */
    WORK(""),
    /** It gets its first requests, for which it creates files and indexes. */
    FIRST_USE(" at first"),
    /** It has just been started or reconnected, and passes most points only once. */
    RECOVERY(" in recovery"),
    /** A replica installs what it has missed, and begins anew after each crash. */
    CATCH_UP(" in a catch-up");

    /** What follows the role in the name of a point. */
    final String words;

    NodePhase(String words) {
        this.words = words;
    }
}
