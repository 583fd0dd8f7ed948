package dev.glomers.runner.search.bisect;

import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.FileToRead;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.Grading;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.TestPool;
import dev.glomers.runner.search.hunt.HuntTestResult;
import dev.glomers.runner.search.hunt.HuntTestRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The nodes of a revision, built for many tests with many seeds, until this is closed. */
public final class RevisionTests implements AutoCloseable {
    private final TestPool pool;
    private final NodeBuilds builds;
    private final Map<String, Cell> cells = new LinkedHashMap<>();
    private final Map<Trial, Result> known = new ConcurrentHashMap<>();

    /** @param planned cells with nodes that need a build */
    public RevisionTests(TestPool pool, List<Cell> planned) throws InterruptedException {
        this.pool = pool;
        this.builds = pool.newBuilds();
        try {
            // An old revision may have other broken programs, which say nothing about these tests.
            builds.ready(planned, fates -> {}).forEach(cell -> cells.put(cell.id(), cell));
        } catch (InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** A test that {@code run --cell ID --seed N} repeats. */
    public record Trial(String cell, long seed) {}

    public record Result(Trial trial, Outcome outcome, CellStatus status, String explanation) {
        boolean hasPassed() {
            return outcome == Outcome.PASSED;
        }

        boolean hasFailed() {
            return outcome == Outcome.FAILED;
        }
    }

    /**
     * Runs tests in this order, each only once, or only up to the first that fails. The results are in the same order.
     */
    public List<Result> test(List<Trial> trials, boolean untilFailure) throws InterruptedException {
        AtomicInteger end = new AtomicInteger(trials.size());
        List<Callable<Optional<Result>>> tests = new ArrayList<>();
        for (Trial trial : trials) {
            int index = tests.size() + 1;
            tests.add(() -> {
                if (index > end.get()) {
                    return Optional.empty();
                }
                Result before = known.get(trial);
                Result result = before == null ? run(trial) : before;
                known.put(trial, result);
                if (untilFailure && result.hasFailed()) {
                    end.accumulateAndGet(index, Math::min);
                }
                return Optional.of(result);
            });
        }
        return pool.all(tests).stream()
                .limit(end.get())
                .flatMap(Optional::stream)
                .toList();
    }

    private Result run(Trial trial) throws InterruptedException {
        Cell cell = cells.get(trial.cell());
        if (cell == null) {
            throw new IllegalArgumentException("the configuration " + trial.cell() + " was not built");
        }
        if (cell.node() instanceof NodeSpec.Missing missing) {
            return new Result(trial, Outcome.FAILED, missing.status(), FileToRead.withoutLogs(missing.why()));
        }
        long seed = CellTask.seedOf(cell, trial.seed());
        Cell alone = CellTask.outsideHunt(cell);
        Ending ending = pool.findOrRun(
                alone, alone.test(seed), Ending.class, directory -> run(alone, seed, directory), Ending::isSettled);
        return new Result(trial, ending.outcome(), ending.status(), ending.explanation());
    }

    /** @param isSettled false if the test has not ended by itself, or if its failure may not happen again */
    record Ending(Outcome outcome, CellStatus status, String explanation, boolean isSettled, Instant start)
            implements TestPool.Summary {}

    private Ending run(Cell cell, long seed, Path directory) throws IOException, InterruptedException {
        Instant start = Instant.now();
        HuntTestResult result = new HuntTestRunner(pool).run(cell, seed, HuntManifest.SEEDS, directory);
        Grading grading = result.grading();
        Optional<HuntFailure> find = result.find();
        // A test that passed only in its second run has a find.
        Outcome outcome = grading.hasPassed() && find.isPresent() ? Outcome.FAILED : grading.outcome();
        boolean isSettled = grading.result().harnessFailure().isEmpty()
                && grading.grade() != Grade.DISTURBED
                && find.map(HuntFailure::mayReproduce).orElse(true);
        return new Ending(
                outcome,
                find.map(HuntFailure::status).orElse(grading.result().status()),
                find.map(HuntFailure::explanation).orElseGet(() -> FileToRead.withoutLogs(grading.explanation())),
                isSettled,
                start);
    }

    @Override
    public void close() {
        builds.close();
    }
}
