package dev.glomers.runner.search.tune;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Attempt;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.Grading;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.TestPool;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Callable;

/**
 * What one test of a setting showed.
 *
 * @param isMet whether the cell met all of its expectations
 * @param hasEnded whether the test came to a result of its own
 */
record Measurement(boolean isMet, SortedMap<String, Double> metrics, boolean hasEnded, Instant start)
        implements TestPool.Summary {
    /**
     * Builds the nodes, runs each cell once, and returns the measurements in the same order.
     *
     * @param ended is called after each test, by several threads
     */
    static List<Measurement> ofAll(List<Cell> cells, TestPool pool, Runnable ended) throws InterruptedException {
        try (NodeBuilds builds = pool.newBuilds()) {
            return ofBuilt(builds.readyFor(pool.engine(), cells, fates -> {}), pool, ended);
        }
    }

    private static List<Measurement> ofBuilt(List<Cell> cells, TestPool pool, Runnable ended)
            throws InterruptedException {
        List<Callable<Measurement>> tests = new ArrayList<>();
        for (Cell cell : cells) {
            if (cell.node() instanceof NodeSpec.Missing missing) {
                throw new UserError(missing.why());
            }
            tests.add(() -> {
                PreparedTest test = CellTask.of(cell, 0);
                try {
                    return pool.findOrRun(
                            cell,
                            test,
                            Measurement.class,
                            directory -> of(cell, test, pool, directory),
                            Measurement::hasEnded);
                } finally {
                    ended.run();
                }
            });
        }
        return pool.all(tests);
    }

    private static Measurement of(Cell cell, PreparedTest test, TestPool pool, Path directory)
            throws IOException, InterruptedException {
        Instant start = Instant.now();
        Attempt attempt = Attempt.in(directory, cell.id(), "tune", Timing.limit(cell, pool.engine()));
        CellResult result = pool.run(cell, test, attempt).result(cell, attempt);
        return new Measurement(
                Grading.of(cell.expectations(), result).hasPassed(),
                result.metrics(),
                result.harnessFailure().isEmpty(),
                start);
    }
}
