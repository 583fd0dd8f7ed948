package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.ComparisonFamily;
import dev.glomers.runner.report.effects.Sample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The values of one axis under the same conditions.
 *
 * @param setting the index of the value of each other axis
 * @param alternatives one for each value, including those that were not tested here
 */
public record Contest(Map<Dimension, Integer> setting, List<Alternative> alternatives) {
    /** A contest for each tested combination of the other axes, in the order of their values. */
    public static List<Contest> along(Dimension axis, CaseSummary summary) {
        List<Dimension> others = summary.axesBeside(axis);
        Comparator<Contest> order = comparingInt(contest -> 0);
        for (Dimension other : others) {
            order = order.thenComparingInt(contest -> contest.indexOn(other));
        }
        return CellGroup.by(
                        summary.cells(),
                        cell -> others.stream()
                                .map(other -> other.indexOf(cell))
                                .toList())
                .values()
                .stream()
                .map(cells -> of(cells, axis, others))
                .sorted(order)
                .toList();
    }

    static Contest of(List<CellRecord> cells, Dimension axis, List<Dimension> others) {
        Map<Dimension, Integer> setting = new LinkedHashMap<>();
        others.forEach(other -> setting.put(other, other.indexOf(cells.get(0))));
        Map<Integer, List<CellRecord>> byValue = CellGroup.by(cells, axis::indexOf);
        return new Contest(
                setting,
                IntStream.range(0, axis.size())
                        .mapToObj(index -> new Alternative(
                                index, axis.labels().get(index), byValue.getOrDefault(index, List.of())))
                        .toList());
    }

    int indexOn(Dimension axis) {
        return setting.getOrDefault(axis, 0);
    }

    /** {@code star, 5 nodes}; empty if there is no other axis. */
    public String label() {
        return setting.keySet().stream()
                .map(axis -> axis.labels().get(indexOn(axis)))
                .collect(joining(", "));
    }

    /** The alternatives that have a mean. The first is the reference of ratios. */
    public List<Alternative> measured(Metric metric) {
        return alternatives.stream().filter(it -> it.has(metric)).toList();
    }

    /** The best mean first, be it by chance or not. */
    public List<Alternative> ranked(Metric metric) {
        int direction = metric.lessIsBetter() ? 1 : -1;
        return measured(metric).stream()
                .sorted(comparingDouble(it -> direction * it.mean(metric)))
                .toList();
    }

    /** The factor between the largest and the smallest mean; 1 unless all are positive. */
    double spread(Metric metric) {
        var means = measured(metric).stream().mapToDouble(it -> it.mean(metric)).summaryStatistics();
        return means.getCount() > 0 && means.getMin() > 0 ? means.getMax() / means.getMin() : 1;
    }

    /** The comparisons of each of the first alternatives with all that follow it. */
    public List<ComparisonFamily.Member> pairs(Metric metric, int references) {
        List<Sample> samples =
                measured(metric).stream().map(it -> it.sample(metric)).toList();
        List<ComparisonFamily.Member> pairs = new ArrayList<>();
        for (int first = 0; first < Math.min(references, samples.size()); first++) {
            for (Sample later : samples.subList(first + 1, samples.size())) {
                pairs.add(new ComparisonFamily.Member(metric, samples.get(first), later));
            }
        }
        return pairs;
    }
}
