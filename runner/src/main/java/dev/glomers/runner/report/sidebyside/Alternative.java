package dev.glomers.runner.report.sidebyside;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.support.statistics.Estimate;
import java.util.List;
import java.util.Optional;

/** One of the things that are compared, with its repeats of one setting. */
public record Alternative(String name, List<CellRecord> cells) {
    /** How many tests the alternative has failed. An unknown verdict or a failure of the engine shows no fault. */
    public long failures() {
        return cells.stream()
                .filter(cell -> CellGroup.wasTried(cell) && !cell.hasEngineFailed())
                .filter(cell -> cell.status() != CellStatus.VALID && cell.status() != CellStatus.UNKNOWN)
                .count();
    }

    /** The tests whose metrics count. There are none if one has failed, because the others are then the lucky ones. */
    public List<CellRecord> measured() {
        return failures() > 0
                ? List.of()
                : cells.stream().filter(Variant::isMeasured).toList();
    }

    public Optional<Double> mean(Metric metric) {
        List<Double> values = new CellGroup(measured()).figures(metric);
        return values.isEmpty() ? Optional.empty() : Optional.of(Estimate.mean(values));
    }

    /** Empty if either alternative has no measurement. */
    public Optional<MetricChange> changeFrom(Alternative reference, Metric metric) {
        return ChangeRule.USUAL.judge(metric, reference.measured(), measured());
    }
}
