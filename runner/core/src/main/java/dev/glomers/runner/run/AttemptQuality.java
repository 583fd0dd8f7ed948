package dev.glomers.runner.run;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Grade;

/**
 * How much a try says about the nodes. The best quality comes first. The best try becomes the cell's result. If two
 * are equally good, the later one counts, because choosing by their measurements would flatter the nodes.
 */
enum AttemptQuality {
    /** Valid, invalid or hung. */
    VERDICT,
    /** The test ran, but the checker had no verdict, or ran out of memory. Our own checkers add their opinion. */
    NO_VERDICT,
    /** The test ended early, for example because a node died. */
    CRASH,
    /** The test ended early, but other programs may be the reason. */
    DISTURBED_CRASH,
    /** The test reached its time limit, or its results can't be read. */
    CUT_OFF,
    /** The test was valid, but its schedule gave a fault no chance. */
    WITHOUT_FAULT,
    /** The engine could not run the test. */
    NONE;

    static AttemptQuality of(CellRecord cell, boolean isEngineFailure) {
        if (isEngineFailure) {
            return NONE;
        }
        boolean isDisturbed = cell.grade() == Grade.DISTURBED;
        return switch (cell.status()) {
            case VALID, INVALID, HUNG -> VERDICT;
            case UNKNOWN, OUT_OF_MEMORY -> NO_VERDICT;
            case CRASHED -> isDisturbed ? DISTURBED_CRASH : CRASH;
            case TIMED_OUT, UNREADABLE -> CUT_OFF;
            case NOT_BUILT, NOT_HANDED_IN, NOT_RUN -> NONE;
        };
    }

    boolean replaces(AttemptQuality earlier) {
        return compareTo(earlier) <= 0;
    }
}
