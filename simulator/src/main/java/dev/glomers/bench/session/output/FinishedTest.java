package dev.glomers.bench.session.output;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.divergence.ReplayComparison;
import dev.glomers.bench.support.store.Store;
import dev.glomers.checkers.text.Warning;
import java.util.List;
import java.util.Optional;

/**
 * A test that a {@link TestRunner} has run to its end.
 *
 * @param request the test as it ran. Its clock is the real one if the test did not end in virtual time
 * @param store empty for a test that has passed in {@link TestRunner#runForFailure}
 * @param replay present if this is a second run, as for a failure in that method
 */
public record FinishedTest(
        PreparedTest request, TestResult result, Optional<Store> store, Optional<ReplayComparison> replay) {
    public TestPlan plan() {
        return request.plan();
    }

    /** The same test with more notes, which are also warnings of its result. */
    public FinishedTest withNotes(List<String> notes) {
        List<Warning> warnings = notes.stream()
                .map(note -> new Warning(Warning.Kind.NOTE, "", note))
                .toList();
        return new FinishedTest(request.withNotes(notes), result.with(List.of(), warnings), store, replay);
    }
}
