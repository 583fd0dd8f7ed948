package dev.glomers.runner.archive;

import dev.glomers.runner.archive.CellRecord.ExpectationResult;
import org.jspecify.annotations.Nullable;

/**
 * What a second run of a test with the same seed has shown.
 *
 * @param isReproduced whether both runs had the same history, and ended in the same way
 * @param explanation sentences that say so, or that say where the runs first differ
 */
public record ReplayRecord(boolean isReproduced, String explanation) {
    private static final String EXPECTATION = "reproducible";

    /** The misses of the expectation that {@code --twice} adds to every cell. A cell lists it only if it is missed. */
    public static final ExpectationResult OTHER_SECOND_RUN = new ExpectationResult(EXPECTATION, "yes", "no", false);

    public static final ExpectationResult NO_SECOND_RUN = new ExpectationResult(EXPECTATION, "yes", "unknown", false);

    public static boolean isExpectationMissedBy(CellRecord cell) {
        return cell.expectations().stream().anyMatch(result -> result.metric().equals(EXPECTATION));
    }

    /** Whether a test is known to differ between runs. A test that was never replayed is not. */
    public static boolean hasDiffered(@Nullable ReplayRecord replay) {
        return replay != null && !replay.isReproduced;
    }

    /** The explanation, behind the words "Reproduced" or "Not reproducible". */
    public String inWords() {
        return (isReproduced ? "Reproduced. " : "Not reproducible. ") + explanation;
    }
}
