package dev.glomers.runner.report.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunTable;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StepSearchTest {
    /** Each run has one test with a seed of its own, and four metrics with a noise of 15 %. One doubles in the 13th run. */
    @Test
    void singleNoisyTestsShowAStepTogetherAndNoiseShowsNone(@TempDir Path folder) {
        List<Metric> metrics = List.of(Metric.MSGS_PER_OP, Metric.STABLE_P50, Metric.STABLE_P95, Metric.OP_P50);
        Random random = new Random(1);
        List<ListedRun> newestFirst = new ArrayList<>();
        for (int run = 0; run < 24; run++) {
            SampleCells cell = SampleCells.cell("a").seeded(run);
            for (Metric metric : metrics) {
                int level = metric == Metric.STABLE_P95 && run >= 12 ? 200 : 100;
                cell.with(metric, level * Math.exp(0.15 * random.nextGaussian()));
            }
            Path directory = SampleRuns.write(Archive.open(folder), "trial", "?", List.of(cell), 1);
            newestFirst.add(0, new ListedRun(directory, "", "", RunTable.read(directory)));
        }

        List<String> steps = new StepSearch(History.of(newestFirst).get(0))
                .find(metrics).stream()
                        .flatMap(step -> step.change().stream()
                                .map(change -> step.run() + " " + change.metric() + " " + change.outcome()))
                        .toList();

        assertEquals(List.of("12 STABLE_P95 WORSE"), steps);
    }
}
