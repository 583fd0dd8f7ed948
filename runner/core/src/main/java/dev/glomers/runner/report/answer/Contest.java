package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingDouble;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseMetrics;
import dev.glomers.runner.report.format.Axes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The designs, or the values of one parameter, under the same conditions.
 *
 * @param setting the value of each other parameter that varies in the case
 */
public record Contest(Map<String, String> setting, List<Alternative> alternatives) {

    /** @param names the labels of the values of the compared axes, including those that these tests lack */
    static Contest of(Map<String, String> setting, List<CellRecord> cells, List<String> compared, List<String> names) {
        Map<String, List<CellRecord>> byName = CellGroup.by(cells, cell -> Axes.label(cell, compared));
        return new Contest(
                setting,
                names.stream()
                        .map(name -> new Alternative(name, byName.getOrDefault(name, List.of())))
                        .toList());
    }

    Contest among(List<String> names) {
        return new Contest(
                setting,
                alternatives.stream().filter(it -> names.contains(it.name())).toList());
    }

    /** Whether any alternative has passed here. */
    boolean isPassed() {
        return alternatives.stream()
                .anyMatch(it -> !it.fallsShort() && !it.measured().isEmpty());
    }

    /** Whether the metric says something here. Outages, for example, are all 0 without faults. */
    boolean shows(Metric metric) {
        return alternatives.stream()
                .flatMap(it -> it.measured().stream())
                .anyMatch(cell -> CaseMetrics.isTelling(metric, cell));
    }

    List<Alternative> measured(Metric metric) {
        return alternatives.stream().filter(it -> it.mean(metric).isPresent()).toList();
    }

    /** The best mean first, be it by chance or not. Empty if there is nothing to compare. */
    public List<Alternative> ranked(Metric metric) {
        int direction = metric.lessIsBetter() ? 1 : -1;
        List<Alternative> ranked = measured(metric).stream()
                .sorted(comparingDouble(it -> direction * it.mean(metric).orElseThrow()))
                .toList();
        return ranked.size() > 1 && shows(metric) ? ranked : List.of();
    }

    /** The alternative with the best mean, and those that are not clearly behind it. */
    List<Alternative> front(Metric metric) {
        List<Alternative> ranked = ranked(metric);
        return ranked.stream()
                .filter(it -> !it.isClearlyBehind(ranked.get(0), metric))
                .toList();
    }

    /** The name of the alternative that is clearly better than each other one. */
    Optional<String> leader(Metric metric) {
        List<Alternative> front = front(metric);
        return front.size() == 1 ? Optional.of(front.get(0).name()) : Optional.empty();
    }
}
