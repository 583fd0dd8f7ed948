package dev.glomers.runner.report.designs;

import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseMetrics;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.SettingWords;
import dev.glomers.runner.report.sidebyside.Alternative;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The designs under one setting.
 *
 * @param setting the value of each condition that varies in the case
 * @param designs all designs of the case, in their order. One that did not run in this setting has no cells
 */
record Contest(Map<String, String> setting, List<Alternative> designs) {
    /** {@code 25 nodes, no faults}. */
    String label() {
        return setting.entrySet().stream()
                .map(value -> SettingWords.label(value.getKey(), value.getValue()))
                .collect(joining(", "));
    }

    List<Alternative> measured(Metric metric) {
        return designs.stream()
                .filter(design -> design.mean(metric).isPresent())
                .toList();
    }

    /** Whether the metric says something about the designs here. Outages, for example, are all 0 without faults. */
    boolean shows(Metric metric) {
        return designs.stream()
                .flatMap(design -> design.measured().stream())
                .anyMatch(cell -> CaseMetrics.isTelling(metric, cell));
    }

    /** Whether one design is clearly better than another. The earlier one is the reference, as in the table. */
    boolean isAhead(int one, int other, Metric metric) {
        MetricChange.Outcome wanted = one > other ? MetricChange.Outcome.BETTER : MetricChange.Outcome.WORSE;
        return designs.get(Math.max(one, other))
                .changeFrom(designs.get(Math.min(one, other)), metric)
                .filter(change -> change.outcome() == wanted)
                .isPresent();
    }

    /** The design with the best mean, be it by chance or not; empty if several share it. */
    Optional<Alternative> best(Metric metric) {
        TreeMap<Double, List<Alternative>> byMean = new TreeMap<>(
                CellGroup.by(measured(metric), design -> design.mean(metric).orElseThrow()));
        return Optional.ofNullable(metric.lessIsBetter() ? byMean.firstEntry() : byMean.lastEntry())
                .filter(best -> best.getValue().size() == 1)
                .map(best -> best.getValue().get(0));
    }

    /** The design that is clearly better than each other one that was measured. */
    Optional<Alternative> leader(Metric metric) {
        return best(metric)
                .filter(best -> measured(metric).stream()
                        .filter(other -> !other.equals(best))
                        .allMatch(other -> isAhead(designs.indexOf(best), designs.indexOf(other), metric)));
    }

    /** The changes from the first measured design to each other one. */
    Stream<MetricChange> changes(Metric metric) {
        List<Alternative> measured = measured(metric);
        return measured.stream().skip(1).flatMap(design -> design.changeFrom(measured.get(0), metric).stream());
    }

    /** Whether the settings differ in exactly one condition. */
    boolean isNextTo(Contest other) {
        return setting.entrySet().stream()
                        .filter(value -> !other.setting.entrySet().contains(value))
                        .count()
                == 1;
    }
}
