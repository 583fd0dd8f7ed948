package dev.glomers.bench.simulation;

import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.ShrinkListener;
import dev.glomers.bench.hunt.shrink.ShrinkOptions;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.input.BenchHints;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.recording.Recording;
import java.time.Duration;
import java.util.Optional;

/**
 * Everything that determines a run. An {@link Outcome} keeps it, so that the run can be reproduced and shrunk.
 *
 * @param followed the scenario that the run follows, or that its script has produced; empty if the seed decides all
 * @param testSeed the seed that the user's test has set. Shrinking may give the plan another one
 */
record RunOrigin(TestPlan plan, Optional<Scenario> followed, long testSeed) {
    RunOrigin(TestPlan plan, Optional<Scenario> followed) {
        this(plan, followed, plan.seed());
    }

    Outcome run() {
        Recording recording = new Recording().withAllWarnings();
        return outcomeOf(SeedSeries.excuse(plan, Session.run(plan, followed, recording)), recording);
    }

    Outcome outcomeOf(TestResult result, Recording recording) {
        return result.verdict().isPresent()
                ? new Outcome.Judged(this, result, recording.lastEvents())
                : new Outcome.Crashed(this, result, recording.lastEvents());
    }

    /** Whether a scenario decides the operations and faults. One that has only rules for messages does not. */
    boolean isScripted() {
        return followed.isPresent() && !followed.get().events().isEmpty();
    }

    Optional<String> command() {
        return followed.isPresent() ? Optional.empty() : BenchHints.test(plan);
    }

    Scenario scenario() {
        if (isScripted()) {
            return followed.orElseThrow().withSeed(plan.seed());
        }
        if (plan.clock() == TestPlan.Clock.REAL) {
            throw new IllegalStateException("A run on the real clock cannot be reproduced from its seed. To record a"
                    + " new run, call Simulation.decided().");
        }
        return Recording.scenarioOf(plan, followed);
    }

    Outcome shrink(TestResult original, Duration budget) {
        Durations.nanos("shrink", budget);
        if (!FailureKind.of(original).isFailure()) {
            throw new IllegalStateException("Only a run that has failed can be shrunk, but this one is "
                    + original.status().label() + ".");
        }
        ShrinkResult result =
                Shrinker.shrink(plan, followed, ShrinkOptions.within(SearchBudget.of(budget)), ShrinkListener.NONE);
        if (!(result instanceof ShrinkResult.Shrunk shrunk)) {
            throw new IllegalStateException(
                    "The test did not fail when it ran again, so it cannot be shrunk. In virtual"
                            + " time, this means that the nodes are not deterministic: look for static state, threads, the wall"
                            + " clock and unseeded random numbers.");
        }
        ScenarioRun smallest = shrunk.smallest();
        return new RunOrigin(smallest.plan(), Optional.of(smallest.scenario()), testSeed).run();
    }
}
