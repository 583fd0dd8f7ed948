package dev.glomers.runner.search.hunt;

import dev.glomers.bench.hunt.shrink.FailureCriterion;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.ShrinkListener;
import dev.glomers.bench.hunt.shrink.ShrinkOptions;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.Grading;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;

/**
 * Shrinks the failures of a hunt to small scenarios. The smallest one so far is always in its file, so stopping loses
 * nothing.
 */
public final class FailureShrinker {
    private final Path folder;
    private final Optional<SearchBudget> budget;
    private final Consumer<String> progress;
    private volatile boolean isStopped;

    /** The budget is for each failure, and follows from its test if it is empty. The progress gets a few words, again and again. */
    public FailureShrinker(Path directory, Optional<SearchBudget> budget, Consumer<String> progress) {
        this.folder = directory;
        this.budget = budget;
        this.progress = progress;
    }

    public void stop() {
        isStopped = true;
    }

    /**
     * Shrinks a failure, and on the wall clock counts how often it happens again. Empty if its nodes or checkers can't
     * decide that.
     */
    public Optional<HuntFailure> shrink(HuntFailure find, Cell cell) {
        try {
            return shrunk(find, cell);
        } catch (TracerFailure e) {
            // The hunt has shown why.
            return Optional.empty();
        } catch (UncheckedIOException e) {
            if (isStopped && e.getCause() instanceof InterruptedIOException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Optional<HuntFailure> shrunk(HuntFailure find, Cell cell) {
        // A failure that only its status names has nothing that a smaller test could show, too.
        boolean isUndecided = Stream.of(CellStatus.TIMED_OUT, CellStatus.OUT_OF_MEMORY, CellStatus.UNKNOWN)
                .anyMatch(status -> status.label().equals(find.failure()));
        if (isStopped || isUndecided || ReplayRecord.hasDiffered(find.replay())) {
            return Optional.empty();
        }
        Path file = folder.resolve(find.name() + ".txt");
        PreparedTest test = test(find);
        FailureCriterion criterion = FailureCriterion.defaultFor(test.plan().clock())
                .withJudge(run -> Grading.of(cell.expectations(), CellResult.of(run))
                        .failure()
                        .about(find.signature()));
        ShrinkOptions options =
                ShrinkOptions.within(budget).withCriterion(criterion).savingTo(file);
        ShrinkResult result = Shrinker.shrink(test.plan(), test.scenario(), options, new Progress(find));
        if (!(result instanceof ShrinkResult.Shrunk shrunk)) {
            return Optional.of(find.with(null, new HuntFailure.Again(0, criterion.runs())));
        }
        ScenarioRun smallest = shrunk.smallest();
        List<String> preemptions = shrunk.preemptions();
        String whyNotSmaller =
                isStopped ? "shrinking was interrupted" : Plural.of(shrunk.trials(), "trial") + " removed nothing";
        HuntFailure.Small small = new HuntFailure.Small(
                smallest.size()
                        + (shrunk.isSmaller() ? "" : ", its original size, since " + whyNotSmaller)
                        + (shrunk.isComplete() || isStopped ? "" : " (a longer --shrink-budget may shrink it further)"),
                Uncheck.get(() -> shrunk.draw(file)).toString().endsWith(".svg"),
                // A unit test can't check the limits of an experiment.
                find.status() == CellStatus.VALID ? "" : smallest.unitTest(file),
                preemptions.isEmpty() ? null : String.join(" ", preemptions));
        boolean isMeasured = find.isVirtual() ? shrunk.failedReruns() < shrunk.reruns() : shrunk.reruns() > 0;
        return Optional.of(
                find.with(small, isMeasured ? new HuntFailure.Again(shrunk.failedReruns(), shrunk.reruns()) : null));
    }

    /** Loads the plan in the failure's store. Hunts of earlier releases recorded only a command line. */
    private PreparedTest test(HuntFailure find) {
        Path directory = folder.resolve(find.name()).toAbsolutePath();
        if (SavedTests.findPlan(directory).isPresent()) {
            return SavedTests.load(directory, folder.toAbsolutePath());
        }
        return SavedTests.fromCommandLine(find.argv(), folder.toAbsolutePath());
    }

    /** Reports the seed, the number of trials and the size so far, and stops the search when the user does. */
    private final class Progress implements ShrinkListener {
        private final HuntFailure find;
        private String size = "";

        Progress(HuntFailure find) {
            this.find = find;
        }

        @Override
        public void smaller(ScenarioRun run) {
            size = ", " + run.size();
        }

        @Override
        public void progress(int trials) {
            progress.accept("seed " + find.seed() + ": " + Plural.of(trials, "trial") + size);
        }

        @Override
        public boolean isStopped() {
            return isStopped;
        }
    }
}
