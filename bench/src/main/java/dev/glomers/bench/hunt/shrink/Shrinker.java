package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.input.ScenarioFile;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.scenario.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Shrinks a failing test within a budget. It prints nothing: callers follow the search with a listener. */
public final class Shrinker {
    /** How often the result runs again on the wall clock, to measure how reliably it fails. */
    private static final int REAL_CLOCK_RERUNS = 5;

    private Shrinker() {}

    /**
     * Runs a test, and shrinks it if it fails.
     *
     * @param scenario empty if the seed decides everything
     * @throws UncheckedIOException if the file of the options can't be written
     */
    public static ShrinkResult shrink(
            TestPlan plan, Optional<Scenario> scenario, ShrinkOptions options, ShrinkListener listener) {
        FailureCriterion criterion = options.criterion().orElse(FailureCriterion.defaultFor(plan.clock()));
        IntPredicate hasBudget = options.budget().start();
        Consumer<ScenarioRun> onSmaller = smaller -> {
            save(smaller, options);
            listener.smaller(smaller);
        };
        IntPredicate continues = trials -> !listener.isStopped() && hasBudget.test(trials);
        Shrinking search = new Shrinking(plan, scenario, criterion, onSmaller, continues);
        if (!search.kind().isFailure()) {
            return new ShrinkResult.NotFailing(criterion.runs());
        }
        ScenarioRun original = search.smallest();
        listener.failed(search.kind(), original);
        save(original, options);
        search.reportTrialsTo(listener::progress);
        ScenarioRun smallest = search.run();
        save(smallest, options);
        boolean isComplete = !listener.isStopped() && hasBudget.test(search.trials());
        int reruns = plan.clock() == Clock.REAL ? REAL_CLOCK_RERUNS : 1;
        if (listener.isStopped() || Thread.currentThread().isInterrupted()) {
            reruns = 0;
        }
        return new ShrinkResult.Shrunk(
                search.kind(), original, smallest, search.trials(), isComplete, reruns, search.failsAgain(reruns));
    }

    private static void save(ScenarioRun run, ShrinkOptions options) {
        try {
            if (options.file().isPresent()) {
                ScenarioFile.write(options.file().get(), run.plan(), run.scenario());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
