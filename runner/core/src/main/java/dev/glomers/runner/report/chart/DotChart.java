package dev.glomers.runner.report.chart;

import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Draws the first metric of a case for readers without the explorer: in Markdown, and in a browser without JavaScript. */
public final class DotChart {
    private DotChart() {}

    public static Chart of(CaseSummary summary, Function<CellRecord, CellReference> links) {
        ChartView view = ChartView.of(summary);
        Metric metric = summary.metrics().get(0);
        List<CellRecord> cells = new ArrayList<>(summary.cells());
        cells.removeIf(cell -> cell.metric(metric) == null);
        for (Dimension pinned : view.pinned()) {
            int pin = view.pin(pinned);
            cells.removeIf(cell -> pinned.indexOf(cell) != pin);
        }
        ValueAxis axis = ValueAxis.of(metric, cells, view.lines().isEmpty());
        Dots dots = new Dots(view, links);
        List<Dimension> fixed =
                Stream.concat(view.panels().stream(), view.pinned().stream()).toList();
        List<Panel> panels = new ArrayList<>();
        CellGroup.by(
                        cells,
                        cell -> axis.title()
                                + fixed.stream()
                                        .map(it -> ", " + it.label(cell))
                                        .collect(joining()))
                .forEach((title, own) -> panels.add(
                        summary.by().isNumeric()
                                ? new LinePlot(title, own, summary.by(), axis, dots)
                                : new RowPlot(title, own, summary.by(), axis, dots)));
        return Chart.of(axis.title() + " by " + summary.by().name(), dots.legend(), panels);
    }
}
