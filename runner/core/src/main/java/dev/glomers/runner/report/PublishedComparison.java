package dev.glomers.runner.report;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cell's measurement and a published one. If the cell is not valid, its measurement proves nothing, and is null. */
public record PublishedComparison(
        CellRecord cell,
        Metric metric,
        PublishedRecord published,
        @Nullable Double here) {
    static List<PublishedComparison> of(Run run) {
        List<PublishedComparison> comparisons = new ArrayList<>();
        for (int index = 0; index < run.cells().size(); index++) {
            CellRecord cell = run.cells().get(index);
            for (PublishedRecord published :
                    run.manifest().comparableRecords(run.manifest().plan().get(index))) {
                Metric.of(published.metric()).ifPresent(metric -> {
                    Double here = cell.status() == CellStatus.VALID ? cell.metric(metric) : null;
                    comparisons.add(new PublishedComparison(cell, metric, published, here));
                });
            }
        }
        return comparisons;
    }

    /** {@code 1.08}, {@code not valid}, or a dash. */
    public String found() {
        boolean isWrong = cell.status().isStarted() && cell.status() != CellStatus.VALID;
        return isWrong ? "not valid" : Numbers.withUnit(metric, here);
    }

    /** The measurement as a multiple of the published one; may be empty. */
    public String ratio() {
        return here == null || published.value() <= 0 ? "" : Numbers.factor(here / published.value());
    }

    public boolean isBetter() {
        return here != null && here != published.value() && here < published.value() == metric.lessIsBetter();
    }
}
