package dev.glomers.runner.report.compare;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.report.chart.Figure;
import dev.glomers.runner.report.effects.MetricChange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A run's metrics as multiples of the base's, with their intervals. The most important panels and rows come first. */
final class ChangePicture {
    private static final int MAX_ROWS = 10;
    /** Intervals are drawn up to this factor from their mean, so that a wide one does not squeeze all rows. */
    private static final int MAX_REACH = 2;

    private static final List<Chart.Entry> LEGEND =
            List.of(new Chart.Entry(MarkStyle.ofSeries(0, true), "ratio of the means"));

    private ChangePicture() {}

    /** Null if no metric that has a multiple changed. */
    static @Nullable Figure of(RunComparison run, int place) {
        List<JudgedMetric> drawn = run.overall()
                .filter(ChangePicture::hasMultiple)
                .sorted(JudgedMetric.BY_IMPORTANCE)
                .toList();
        if (drawn.isEmpty()) {
            return null;
        }
        List<Panel> panels = new ArrayList<>();
        CellGroup.by(drawn, JudgedMetric::metric).forEach((metric, changes) -> {
            List<RowPanel.Row> rows =
                    changes.stream().limit(MAX_ROWS).map(ChangePicture::row).toList();
            Axis axis = new Axis("", Scale.ofMultiples(RowPanel.values(rows)));
            panels.add(new RowPanel(metric.words(), axis, rows, 0));
        });
        String heading = "Metrics as multiples of the base's";
        String axis = run.runTitle() + " ÷ " + run.baseTitle();
        Chart chart = new Chart(heading + "; the tables have the values", LEGEND, axis, panels, List.of());
        String caption = "Bars show the intervals, shortened if they are very wide. A metric has at most " + MAX_ROWS
                + " rows. Only the tables have outages, and changes from or to 0.";
        return new Figure("changes-" + place, new Figure.Picture("", heading, chart, caption));
    }

    private static boolean hasMultiple(JudgedMetric judged) {
        return judged.deltas().stream().anyMatch(Delta::differs)
                && !judged.metric().isUsuallyZero()
                && Math.min(judged.change().before(), judged.change().after()) > 0;
    }

    private static RowPanel.Row row(JudgedMetric judged) {
        MetricChange change = judged.change();
        // A shortened bar still crosses 1 if the interval does.
        double least = Math.min(1, change.ratio()) / MAX_REACH;
        double most = Math.max(1, change.ratio()) * MAX_REACH;
        List<RowPanel.Span> spans = change.ratioInterval().stream()
                .map(it -> new RowPanel.Span(Math.max(least, it.low()), Math.min(most, it.high()), true))
                .toList();
        RowPanel.Mark mean = new RowPanel.Mark(0, change.ratio(), "", judged.inWords());
        String note = (judged.judgement().sign() + " " + change.changeText()).strip();
        return new RowPanel.Row(judged.where(), note, CellReference.NONE, spans, List.of(mean));
    }
}
