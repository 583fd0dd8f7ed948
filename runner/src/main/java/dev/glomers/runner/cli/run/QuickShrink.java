package dev.glomers.runner.cli.run;

import dev.glomers.bench.hunt.shrink.ShrinkListener;
import dev.glomers.bench.hunt.shrink.ShrinkOptions;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.report.command.NextStep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Shrinks the first failure of a run for its last screen, if that is a matter of seconds. It saves nothing. */
final class QuickShrink implements ShrinkListener {
    static final int SECONDS = 15;
    /** Shrinking runs the whole test again, and then many smaller ones. */
    private static final Duration SLOWEST_TEST = Duration.ofSeconds(SECONDS / 3);

    private volatile boolean isStopped;
    private Supplier<Duration> elapsed = SearchBudget.stopwatch();

    /** The scenario by the id of its test, or nothing. */
    Map<String, Scenario> firstFailureOf(Run run, Terminal terminal) {
        CellRecord failed = run.cells().stream()
                .filter(NextStep::isWorthShrinking)
                .findFirst()
                .filter(cell -> cell.grade() == Grade.MISSED && cell.duration().compareTo(SLOWEST_TEST) < 0)
                .orElse(null);
        if (isStopped || failed == null || !run.manifest().engine().equals("embedded")) {
            return Map.of();
        }
        try (BarLine line = new BarLine(terminal)) {
            line.show("Shrinking the first failure, for at most " + SECONDS + " s");
            PreparedTest test = SavedTests.load(
                    Archive.cellFolder(run.directory(), failed.id()),
                    Path.of("").toAbsolutePath());
            return shrunk(test).map(scenario -> Map.of(failed.id(), scenario)).orElse(Map.of());
        } catch (RuntimeException e) {
            // The run's verdict stands, whatever prevents the shrinking.
            terminal.text("The first failure was not shrunk: " + e.getMessage(), Terminal.Style.FAINT);
            return Map.of();
        }
    }

    private Optional<Scenario> shrunk(PreparedTest test) {
        if (test.plan().clock() != TestPlan.Clock.VIRTUAL) {
            return Optional.empty();
        }
        elapsed = SearchBudget.stopwatch();
        ShrinkOptions options = ShrinkOptions.within(SearchBudget.of(Duration.ofSeconds(SECONDS)));
        ShrinkResult result = Shrinker.shrink(test.plan(), test.scenario(), options, this);
        // Only a scenario that has failed again is sure to show the failure.
        return result instanceof ShrinkResult.Shrunk shrunk && shrunk.isSmaller() && shrunk.failedReruns() > 0
                ? Optional.of(shrunk.smallest().scenario())
                : Optional.empty();
    }

    void stop() {
        isStopped = true;
    }

    @Override
    public boolean isStopped() {
        return isStopped || elapsed.get().toSeconds() >= SECONDS;
    }
}
