package dev.glomers.runner.cli.run;

import dev.glomers.bench.hunt.shrink.ShrinkListener;
import dev.glomers.bench.hunt.shrink.ShrinkOptions;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.recording.RaceExplanation;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Reuse;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.summary.Diagnosis;
import dev.glomers.runner.report.command.NextStep;
import dev.glomers.runner.run.identity.KnownResults;
import dev.glomers.runner.run.identity.Recorder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Shrinks the first failure of a run for its last screen, if that is a matter of seconds. Of a race that would take longer, it
 * finds the preemption. Neither becomes part of the run.
 */
final class QuickShrink implements ShrinkListener {
    static final int SECONDS = 15;
    /** Shrinking runs the whole test again, and then many smaller ones. */
    private static final Duration SLOWEST_TEST = Duration.ofSeconds(SECONDS / 3);

    private static final long BETWEEN_LOOKS_MILLIS = 100;

    private volatile boolean isStopped;
    private Supplier<Duration> elapsed = SearchBudget.stopwatch();

    /** Empty unless a test has failed on the simulator, and could be examined. */
    Optional<Diagnosis> firstFailureOf(Run run, Terminal terminal, KnownResults known) {
        CellRecord failed = run.cells().stream()
                .filter(NextStep::isWorthShrinking)
                .findFirst()
                .filter(cell -> cell.grade() == Grade.MISSED && (isQuick(cell) || isRace(cell)))
                .orElse(null);
        if (isStopped || failed == null || !run.manifest().engine().equals("embedded")) {
            return Optional.empty();
        }
        // A reused result keeps these.
        Recorder failure = Recorder.ofFacts(
                List.of(Reuse.originOf(run, failed), failed.start().toString(), ShellWords.join(failed.argv())));
        try {
            return known.findOrRun(
                            failure,
                            Diagnosis.class,
                            used -> examine(run, failed, terminal).filter(any -> !isStopped))
                    .map(found -> new Diagnosis(failed.id(), found.scenario(), found.cause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static boolean isQuick(CellRecord cell) {
        return cell.duration().compareTo(SLOWEST_TEST) < 0;
    }

    /** Whether a search for races has put its test in the place of the cell's own. */
    private static boolean isRace(CellRecord cell) {
        return cell.argv().contains("--" + TestOption.PREEMPT.label())
                && !cell.parameters().containsKey(TestOption.PREEMPT.label());
    }

    private Optional<Diagnosis> examine(Run run, CellRecord failed, Terminal terminal) throws InterruptedException {
        try (BarLine line = new BarLine(terminal)) {
            line.show("Shrinking the first failure, for at most " + SECONDS + " s");
            PreparedTest test = SavedTests.load(
                    Archive.cellFolder(run.directory(), failed.id()),
                    Path.of("").toAbsolutePath());
            Optional<Scenario> scenario = isQuick(failed) ? shrunk(test) : Optional.empty();
            String cause = isRace(failed) ? String.join(" ", causeOfRace(test)) : "";
            return Optional.of(
                    new Diagnosis(failed.id(), scenario.map(Scenario::text).orElse(""), cause));
        } catch (RuntimeException e) {
            // The run's verdict stands, whatever prevents the shrinking.
            terminal.text("The first failure was not shrunk: " + e.getMessage(), Terminal.Style.FAINT);
            return Optional.empty();
        }
    }

    private List<String> causeOfRace(PreparedTest test) throws InterruptedException {
        FutureTask<List<String>> search = new FutureTask<>(() -> RaceExplanation.causeOf(test.plan()));
        Thread thread = new Thread(search, "cause of a race");
        thread.setDaemon(true);
        elapsed = SearchBudget.stopwatch();
        thread.start();
        try {
            while (thread.isAlive() && !isStopped()) {
                thread.join(BETWEEN_LOOKS_MILLIS);
            }
            return search.isDone() ? search.get() : List.of();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            TestThreads.stop(thread);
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
