package dev.glomers.runner.run;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.StoredPlan;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.experiment.Cell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps of a test that follows a challenge's valid test under harder conditions, and takes its place if it fails. */
final class FurtherTest {
    private FurtherTest() {}

    /** @param harder the cell with the options of the further test */
    static GradedTest run(RunContext context, Cell harder, long seed, Attempt attempt) throws InterruptedException {
        Instant start = context.clock().instant();
        long startNanos = System.nanoTime();
        PreparedTest task = harder.test(seed);
        WatchedTest watched = context.stopSwitch().get(() -> WatchedTest.run(context.engine(), task, attempt));
        context.throwIfStopped();
        Grading grading = Grading.of(harder, watched.result(harder, attempt), watched.disturbance());
        Duration duration = Duration.ofNanos(System.nanoTime() - startNanos);
        return new GradedTest(harder, task, watched.outcome(), start, duration, grading);
    }

    /**
     * Replaces the cell's files by those of a failed test, and returns that test as the cell's. The metrics, and so the
     * limits, stay those of the cell's own test.
     *
     * @param work the directory in which the failed test ran
     * @param conditions how that test differs, as words that can follow "a further test"
     */
    static GradedTest replace(RunContext context, GradedTest own, GradedTest failed, Path work, String conditions)
            throws IOException {
        Cell cell = own.cell();
        Path directory = context.directoryOf(cell);
        Path aside = Files.createDirectories(RunWriter.ownTestFolder(directory));
        for (String name : WatchedTest.KEPT_FILES) {
            if (Files.exists(directory.resolve(name))) {
                Files.move(directory.resolve(name), aside.resolve(name));
            }
        }
        StoredPlan.moved(aside.resolve("store"));
        new WatchedTest(failed.outcome(), Optional.empty(), Optional.empty())
                .keepFiles(work.resolve("console.txt"), directory);
        Grading grading = grade(own, failed.result(), conditions);
        return new GradedTest(cell, failed.task(), failed.outcome(), failed.start(), failed.duration(), grading);
    }

    private static Grading grade(GradedTest own, CellResult failed, String conditions) {
        CellResult both = new CellResult(
                failed.test(), failed.harnessFailure(), failed.logs(), own.result()::metrics, failed.stated());
        Grading grading = Grading.of(own.cell(), both, Optional.empty());
        String remark = "The challenge's own test was valid, and the metrics are from it. This is a further test "
                + conditions + ".";
        return new Grading(
                both,
                grading.results(),
                grading.grade(),
                Stream.concat(Stream.of(remark), grading.misses().stream()).toList());
    }
}
