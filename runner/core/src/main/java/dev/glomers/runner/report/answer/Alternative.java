package dev.glomers.runner.report.answer;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.format.StatusMark;
import java.util.List;

/** One value of the compared axis, with its tests of one configuration. It has none where it was excluded. */
public record Alternative(int index, String name, List<CellRecord> cells) {

    /** The limits on metrics that a valid test has missed. */
    static List<CellRecord.ExpectationResult> missedLimits(CellRecord cell) {
        return cell.expectations().stream()
                .filter(result -> Variant.isMeasured(cell)
                        && !result.met()
                        && Metric.of(result.metric()).isPresent())
                .toList();
    }

    long failures() {
        return cells.stream().filter(CellRecord::showsBrokenNodes).count();
    }

    /** Whether a test has failed, even as expected, or has missed a limit. */
    boolean fallsShort() {
        return cells.stream()
                .anyMatch(cell -> cell.showsBrokenNodes() || !missedLimits(cell).isEmpty());
    }

    /** Whether it has tests, and all of them are valid and within their limits. */
    boolean passes() {
        return !cells.isEmpty() && cells.stream().allMatch(Variant::isMeasured) && !fallsShort();
    }

    /** Whether some test is valid, and none has failed or missed a limit. */
    boolean meetsLimits() {
        return cells.stream().anyMatch(Variant::isMeasured) && !fallsShort();
    }

    /**
     * The values that count for a configuration. There are none if a test has failed, because the others are then the lucky ones.
     * Lost and duplicated values are the exception, since they measure the failure itself.
     */
    public static Sample sample(List<CellRecord> repeats, Metric metric) {
        return Sample.of(counted(repeats, metric), metric);
    }

    public Sample sample(Metric metric) {
        return sample(cells, metric);
    }

    private static List<CellRecord> counted(List<CellRecord> repeats, Metric metric) {
        if (metric.countsViolations()) {
            return repeats;
        }
        return repeats.stream().anyMatch(CellRecord::showsBrokenNodes)
                ? List.of()
                : repeats.stream().filter(Variant::isMeasured).toList();
    }

    boolean has(Metric metric) {
        return counted(cells, metric).stream().anyMatch(cell -> cell.metric(metric) != null);
    }

    /** The alternative must have the metric. */
    double mean(Metric metric) {
        return sample(metric).mean();
    }

    /** The sign beside the mean of this metric, or in its place. */
    StatusMark mark(Metric metric) {
        if (failures() > 0) {
            return StatusMark.ofAll(
                    cells.stream().filter(CellRecord::showsBrokenNodes).toList());
        }
        if (cells.stream().noneMatch(Variant::isMeasured)) {
            return cells.isEmpty() ? StatusMark.ABSENT : StatusMark.ofAll(cells);
        }
        boolean isOver = cells.stream()
                .flatMap(cell -> missedLimits(cell).stream())
                .anyMatch(missed -> missed.metric().equals(metric.label()));
        return isOver ? StatusMark.OVER : StatusMark.GOOD;
    }
}
