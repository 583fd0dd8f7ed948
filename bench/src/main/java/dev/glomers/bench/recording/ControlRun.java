package dev.glomers.bench.recording;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.TestEvidence;
import dev.glomers.checkers.Verdict;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * The result of running a failed test again without something that may have caused the failure. An explanation names a
 * cause only if the test {@link #PASSES} without it.
 */
public enum ControlRun {
    PASSES,
    FAILS,
    /** The run proves nothing: it would be on the real clock, it could not start, or its verdict is unknown. */
    UNDECIDED;

    /** Runs a test in memory. Do not call this for nodes that have reached programs outside their test. */
    public static ControlRun of(TestPlan plan, Optional<Scenario> scenario) {
        if (plan.clock() != TestPlan.Clock.VIRTUAL) {
            return UNDECIDED;
        }
        try {
            return of(Recording.run(plan, scenario));
        } catch (ScenarioException | TracerFailure | UncheckedIOException e) {
            // The failure that is being explained matters more than this one.
            return UNDECIDED;
        }
    }

    static ControlRun of(RecordedRun run) {
        if (!(run instanceof RecordedRun.Judged judged)) {
            return run.isReplayable() ? FAILS : UNDECIDED;
        }
        Verdict verdict = judged.verdict();
        return switch (verdict.validity()) {
            case VALID -> TestEvidence.decisiveGaps(verdict.results()).isEmpty() ? PASSES : UNDECIDED;
            case INVALID -> FAILS;
            case UNKNOWN -> UNDECIDED;
        };
    }
}
