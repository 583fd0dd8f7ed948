package dev.glomers.bench.session.output;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.result.AssertionCoverage;
import dev.glomers.bench.support.store.Store;
import dev.glomers.checkers.text.Warning;
import java.nio.file.Path;

/** Is told what happens while a test runs, so that a user who waits can see it. The methods do nothing by default. */
public interface TestProgress {
    TestProgress NONE = new TestProgress() {};

    /** The test begins. It begins a second time, on the wall clock, if it does not end in virtual time. */
    default void started(PreparedTest request) {}

    /**
     * A node has made a mistake, or the workload is weak. If the test restarts, a warning can arrive again.
     *
     * @param at when it happened, as the beginning of a line: {@code "At 1.5 s: "}
     */
    default void warned(Warning warning, String at) {}

    /** The last operation has completed, and the checkers are about to run. */
    default void operationsCompleted(AssertionCoverage coverage) {}

    /** The scenario that reproduces the test has been written. */
    default void scenarioWritten(Path file) {}

    /** The test is about to end with an exception, and leaves this incomplete store. */
    default void aborted(Store store) {}
}
