package dev.glomers.runner.report.effects;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Estimate;
import java.util.List;

/** The repeats of one combination of parameters, and what they measured of one metric. */
public record Setting(CellGroup group, Metric metric) {
    /** False if a repeat has failed, because the others are then the lucky ones. */
    public boolean isUsable() {
        return !measured().isEmpty()
                && group.cells().stream()
                        .filter(cell -> CellGroup.wasTried(cell) && !cell.hasEngineFailed())
                        .allMatch(cell -> cell.status() == CellStatus.VALID);
    }

    public List<CellRecord> measured() {
        return group.cells().stream()
                .filter(cell -> Variant.isMeasured(cell) && cell.metrics().getOrDefault(metric.label(), -1.0) >= 0)
                .toList();
    }

    List<Double> values() {
        return new CellGroup(measured()).figures(metric);
    }

    /** The arithmetic mean, which the charts draw. Needs a measured cell. */
    public double mean() {
        return Estimate.mean(values());
    }

    public boolean hasFaults() {
        return Repeats.hasFaults(group.first().parameters());
    }

    public String valueOf(TestOption option) {
        return Condition.valueOf(group.first(), option);
    }
}
