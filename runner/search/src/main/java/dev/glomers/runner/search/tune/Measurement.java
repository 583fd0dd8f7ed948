package dev.glomers.runner.search.tune;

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
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Callable;

/**
 * What one test of a setting showed.
 *
 * @param isMet whether the cell met all of its expectations
 */
record Measurement(boolean isMet, SortedMap<String, Double> metrics) {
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
            tests.add(() -> pool.inDirectory(directory -> {
                try {
                    return of(cell, pool, directory);
                } finally {
                    ended.run();
                }
            }));
        }
        return pool.all(tests);
    }

    private static Measurement of(Cell cell, TestPool pool, Path directory) throws IOException, InterruptedException {
        Attempt attempt = Attempt.in(directory, cell.id(), "tune", Timing.limit(cell, pool.engine()));
        CellResult result = pool.run(cell, CellTask.of(cell, 0), attempt).result(cell, attempt);
        return new Measurement(Grading.of(cell.expectations(), result).hasPassed(), result.metrics());
    }
}
