package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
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
}
