package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.result.FailureKind;
import java.nio.file.Path;
import java.time.Duration;

/** Follows the progress of shrinking. All methods are called on the thread that shrinks. */
public interface ShrinkListener {
    ShrinkListener NONE = new ShrinkListener() {};

    /** The original test has failed, and the search begins. */
    default void failed(FailureKind kind, ScenarioRun original) {}

    /** Another failure of the test is about to be shrunk to this file. Throw an exception to keep the file as it is. */
    default void beginsOther(Path file) {}

    /** The search has no budget, and begins no trial after this time, which follows from the original test. */
    default void limitedTo(Duration time) {}

    /** A simpler test fails in the same way. It may have the same size, with simpler times or messages. */
    default void smaller(ScenarioRun run) {}

    /** Called before each batch of trials, with the number of trials so far. */
    default void progress(int trials) {}

    /** Return true to end the search at once, with the smallest test so far. This is also asked during trials. */
    default boolean isStopped() {
        return false;
    }
}
