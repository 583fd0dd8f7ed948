package dev.glomers.runner.report.answer;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseMetrics;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Variant;
import java.util.List;
import java.util.Optional;

/** One of the things that are compared, with its tests of one configuration. It has none where it was excluded. */
public record Alternative(String name, List<CellRecord> cells) {

    /** An unknown verdict or a failure of the engine shows no fault of the design. */
    static boolean hasFailed(CellRecord cell) {
        return CellGroup.wasTried(cell)
                && !cell.hasEngineFailed()
                && cell.status() != CellStatus.VALID
                && cell.status() != CellStatus.UNKNOWN;
    }

    /** The limits on metrics that a valid test has missed. */
    static List<CellRecord.ExpectationResult> missedLimits(CellRecord cell) {
        return cell.expectations().stream()
                .filter(result -> Variant.isMeasured(cell)
                        && !result.met()
                        && Metric.of(result.metric()).isPresent())
                .toList();
    }

    long failures() {
        return cells.stream().filter(Alternative::hasFailed).count();
    }

    /** Whether a test has failed, even as expected, or has missed a limit. */
    boolean fallsShort() {
        return cells.stream()
                .anyMatch(cell -> hasFailed(cell) || !missedLimits(cell).isEmpty());
    }

    /** The tests whose metrics count. There are none if one has failed, because the others are then the lucky ones. */
    List<CellRecord> measured() {
        return failures() > 0
                ? List.of()
                : cells.stream().filter(Variant::isMeasured).toList();
    }

    Optional<Double> mean(Metric metric) {
        return CaseMetrics.mean(measured(), metric);
    }

    /** Empty if either alternative has no measurement. */
    public Optional<MetricChange> changeFrom(Alternative reference, Metric metric) {
        return ChangeRule.USUAL.judge(metric, reference.measured(), measured());
    }

    boolean isClearlyBehind(Alternative other, Metric metric) {
        return changeFrom(other, metric)
                .filter(change -> change.outcome() == MetricChange.Outcome.WORSE)
                .isPresent();
    }
}
