package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.format.Axes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Which tests have which colour.
 *
 * @param axes the parameters whose values have colours; empty if all tests look the same
 * @param names the labels of those values, in the order of their colours
 */
public record Colouring(List<String> axes, List<String> names) {
    public static final Colouring NONE = new Colouring(List.of(), List.of("valid"));

    static Colouring byValues(List<CellRecord> cells, String axis) {
        return new Colouring(List.of(axis), Axes.labels(cells, List.of(axis)));
    }

    /** The index of the cell's entry in the {@link #legend}. */
    int series(CellRecord cell) {
        return axes.isEmpty() ? 0 : names.indexOf(Axes.label(cell, axes));
    }

    List<Chart.Entry> legend() {
        return IntStream.range(0, names.size())
                .mapToObj(series -> new Chart.Entry(MarkStyle.ofAlternative(series), names.get(series)))
                .toList();
    }

    /** The CSS colour of each name, for a table beside the charts. */
    public Map<String, String> colours() {
        Map<String, String> colours = new LinkedHashMap<>();
        legend().forEach(entry -> colours.put(entry.name(), entry.look().colour()));
        return colours;
    }
}
