package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import java.util.List;
import java.util.function.Function;

/** Makes the chart of one metric, in which each test is a dot. Charts with the same layout have the same legend. */
public final class DotChart {
    public static final List<Metric> LOSSES = List.of(Metric.LOST_COUNT, Metric.DUPLICATED_COUNT);

    /** Labels the position of the tests that have no value, such as those that crashed. */
    static final String NO_VALUE = "n/a";

    private DotChart() {}

    public static Chart of(
            Metric metric, List<CellRecord> cells, DotLayout layout, Function<CellRecord, CellReference> links) {
        ValueAxis axis = ValueAxis.of(
                metric, cells, !layout.strips().isEmpty() && layout.axes().size() == 1);
        Dots dots = new Dots(layout.colouring(), links);
        Panel plot = layout.strips().isEmpty()
                ? new RowPlot(cells, layout, axis, dots)
                : new LinePlot(cells, layout, axis, dots);
        return new Chart(axis.title(), dots.legend(), "", List.of(plot), List.of(metric.label()));
    }
}
