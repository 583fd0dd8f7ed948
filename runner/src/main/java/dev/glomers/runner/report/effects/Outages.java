package dev.glomers.runner.report.effects;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Estimate;
import java.util.List;

/**
 * The outages in the cells of a variant that have the same nemesis. These are counts, and no estimates: one long outage
 * matters even if too few cells have one for a statistical test.
 */
public record Outages(String nemesis, CellGroup cells) {
    /** One for each nemesis. Empty if the run is from a release that did not measure outages. */
    public static List<Outages> of(Variant variant) {
        List<CellRecord> measured = variant.measured().stream()
                .filter(cell -> cell.metric(Metric.DOWNTIME) != null)
                .toList();
        return CellGroup.by(measured, cell -> Condition.valueOf(cell, TestOption.NEMESIS)).entrySet().stream()
                .map(entry -> new Outages(entry.getKey(), new CellGroup(entry.getValue())))
                .toList();
    }

    public boolean hasFaults() {
        return !nemesis.equals(Condition.NONE);
    }

    public int cellCount() {
        return cells.cells().size();
    }

    /** The number of cells with an outage. */
    public long affected() {
        return cells.figures(Metric.DOWNTIME).stream().filter(time -> time > 0).count();
    }

    public double meanDowntimeMs() {
        return Estimate.mean(cells.figures(Metric.DOWNTIME));
    }

    /** The highest value of any cell; 0 if none has the metric. */
    public double worst(Metric metric) {
        return cells.figures(metric).stream().reduce(0.0, Math::max);
    }
}
