package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.hunt.shrink.FailureCriterion;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.ShrinkListener;
import dev.glomers.bench.hunt.shrink.ShrinkOptions;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedStores;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Status;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.ReplayRecord;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.Grading;
import dev.glomers.runner.run.Timing;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    private final Map<String, List<String>> causes = new TreeMap<>();
    private volatile boolean isStopped;

    /** The budget is for each failure, and follows from its test if it is empty. The progress gets a few words, again and again. */
    public FailureShrinker(Path directory, Optional<SearchBudget> budget, Consumer<String> progress) {
        this.folder = directory;
        this.budget = budget;
        this.progress = progress;
    }

    /** How long each failure may take, as the end of a sentence. */
    public String limit() {
        return budget.map(given -> "at most " + Timing.show(given))
                .orElse("up to a minute, or 20 runs of its test if these take longer");
    }

    /** What the messages of each scenario show, by the name of its failure. The tests of a hunt trace no messages. */
    public Map<String, List<String>> causes() {
        return causes;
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
        AtomicBoolean blamesNoNode = new AtomicBoolean();
        FailureCriterion criterion = FailureCriterion.defaultFor(test.plan().clock())
                .withJudge(run -> {
                    blamesNoNode.set(hasEndedWithoutCulprit(run));
                    return hasEndedWithoutCulprit(run)
                            ? FailureKind.NONE
                            : Grading.of(cell.expectations(), CellResult.of(run))
                                    .failure()
                                    .about(find.signature());
                });
        ShrinkOptions options =
                ShrinkOptions.within(budget).withCriterion(criterion).savingTo(file);
        ShrinkResult result = Shrinker.shrink(
                test.plan(), test.scenario(), Signature.parse(find.signature()), options, new Progress(find));
        if (!(result instanceof ShrinkResult.Shrunk shrunk)) {
            return blamesNoNode.get()
                    ? Optional.empty()
                    : Optional.of(find.with(null, new HuntFailure.Again(0, criterion.runs())));
        }
        if (find.isVirtual() && !shrunk.isSmaller() && shrunk.reruns() > 0 && shrunk.failedReruns() == 0) {
            // The seed has just failed again. A scenario is judged more leniently: a request need not ever succeed.
            Uncheck.run(() -> Files.deleteIfExists(file));
            return Optional.empty();
        }
        // A test of pairs may not have run whole again.
        List<Signature> unseen = test.plan().workload().sendsPairs()
                ? find.signatures().stream().map(Signature::parse).toList()
                : shrunk.kind().signatures().stream()
                        .filter(each -> find.signatures().contains(each.toString()))
                        .toList();
        List<ShrinkResult.Shrunk> others =
                Shrinker.shrinkOthers(test.plan(), test.scenario(), options, new Progress(find), shrunk, unseen);
        causes.put(find.name(), shrunk.causes());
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
                preemptions.isEmpty() ? null : String.join(" ", preemptions),
                drawn(others, file));
        boolean isMeasured = find.isVirtual() ? shrunk.failedReruns() < shrunk.reruns() : shrunk.reruns() > 0;
        Map<String, List<String>> faults = new TreeMap<>(find.faults());
        Stream.concat(Stream.of(shrunk), others.stream()).forEach(each -> removeNeedless(faults, each));
        return Optional.of(find.withFaults(faults)
                .with(small, isMeasured ? new HuntFailure.Again(shrunk.failedReruns(), shrunk.reruns()) : null));
    }

    private static List<HuntFailure.Other> drawn(List<ShrinkResult.Shrunk> others, Path firstFile) {
        List<HuntFailure.Other> drawn = new ArrayList<>();
        for (ShrinkResult.Shrunk other : others) {
            Uncheck.run(() -> other.draw(Shrinker.fileOfOther(firstFile, drawn.size())));
            drawn.add(new HuntFailure.Other(
                    other.kind().signature().toString(), other.smallest().size()));
        }
        return drawn;
    }

    /** A failure does not need the faults that its scenario lacks. */
    private static void removeNeedless(Map<String, List<String>> faults, ShrinkResult.Shrunk shrunk) {
        List<String> left = HuntTest.faultsOf(shrunk.smallest().scenario());
        faults.computeIfPresent(
                shrunk.kind().signature().toString(),
                (signature, all) -> all.stream().filter(left::contains).toList());
    }

    /** Whether a test was ended by something other than a node, such as a mistake in its workload. Shrinking cannot explain that. */
    private static boolean hasEndedWithoutCulprit(TestResult run) {
        return run.status() == Status.CRASHED
                && run.observed().stream()
                        .allMatch(explanation -> explanation.node().isEmpty()
                                && explanation.ops().isEmpty());
    }

    /** Loads the plan in the failure's store. If the test has left no store, only its command line describes it. */
    private PreparedTest test(HuntFailure find) {
        Path directory = folder.resolve(find.name()).toAbsolutePath();
        if (SavedStores.findPlan(directory).isPresent()) {
            return SavedTests.load(directory, folder.toAbsolutePath());
        }
        return SavedTests.fromCommandLine(find.argv(), folder.toAbsolutePath());
    }

    /** Reports the seed, the time, the number of trials and the size so far, and stops the search when the user does. */
    private final class Progress implements ShrinkListener {
        private final HuntFailure find;
        private Supplier<Duration> elapsed = SearchBudget.stopwatch();
        private String limit = "";
        private String size = "";

        Progress(HuntFailure find) {
            this.find = find;
        }

        @Override
        public void beginsOther(Path file) {
            // Each failure has a budget of its own.
            elapsed = SearchBudget.stopwatch();
        }

        @Override
        public void limitedTo(Duration time) {
            limit = " of at most " + Timing.show(time);
        }

        @Override
        public void smaller(ScenarioRun run) {
            size = ", " + run.size();
        }

        @Override
        public void progress(int trials) {
            progress.accept("Shrinking seed " + find.seed() + " for " + Timing.show(elapsed.get()) + limit + ": "
                    + Plural.of(trials, "trial") + size);
        }

        @Override
        public boolean isStopped() {
            return isStopped;
        }
    }
}
