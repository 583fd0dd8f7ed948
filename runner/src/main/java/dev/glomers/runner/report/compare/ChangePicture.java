package dev.glomers.runner.report.compare;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.chart.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A run's metrics as multiples of the base's: a panel for each metric that changed, a row for each case, and a dot for
 * each pair of tests. The most important panels and rows come first.
 */
final class ChangePicture {
    private static final int MAX_ROWS = 10;
    private static final int MAX_DOTS = 200;

    /** Dots are drawn at most this factor from their mean, so that one outlier does not squeeze all rows. */
    private static final int MAX_REACH = 3;

    private static final int DOT = 0;
    private static final int MEAN = 1;
    private static final List<Chart.Entry> LEGEND = List.of(
            new Chart.Entry(MarkStyle.ofSeries(0, true), "a pair of tests"), new Chart.Entry(MarkStyle.MEDIAN, "mean"));

    private ChangePicture() {}

    /** Null if no comparable metric changed. */
    static @Nullable Figure of(RunComparison run, int place) {
        if (run.overall().isEmpty()) {
            return null;
        }
        Map<Metric, List<OverallChange>> byMetric = CellGroup.by(
                run.overallByImportance().filter(ChangePicture::hasMultiple).toList(),
                change -> change.values().metric());
        List<Panel> panels = new ArrayList<>();
        byMetric.forEach((metric, changes) -> {
            List<RowPanel.Row> rows =
                    changes.stream().limit(MAX_ROWS).map(ChangePicture::row).toList();
            Axis axis = new Axis("", Scale.ofMultiples(RowPanel.values(rows)));
            panels.add(new RowPanel(metric.words(), axis, rows, 0));
        });
        boolean ofEngines = run.criteria().comparesEngines();
        String heading = ofEngines ? "Two engines beside two seeds" : "Metrics as multiples of the base's";
        String axis = run.runTitle() + " ÷ " + run.baseTitle()
                + (ofEngines && run.hasRepeats() ? "; the orange bar shows how much two seeds typically differ" : "");
        Chart chart = new Chart(heading + "; the tables have the values", LEGEND, axis, panels, List.of());
        return new Figure("changes-" + place, new Figure.Picture("", heading, chart, caption(run, byMetric)));
    }

    private static boolean hasMultiple(OverallChange change) {
        Aggregate values = change.values();
        return !values.metric().isUsuallyZero() && values.before() > 0 && values.after() > 0;
    }

    private static RowPanel.Row row(OverallChange change) {
        Aggregate values = change.values();
        Metric metric = values.metric();
        double mean = values.after() / values.before();
        List<Pair> pairs =
                values.pairs().stream().filter(pair -> pair.before() > 0).toList();
        List<RowPanel.Mark> marks = new ArrayList<>();
        for (int i = 0; i < pairs.size(); i += 1 + pairs.size() / MAX_DOTS) {
            Pair pair = pairs.get(i);
            double at = Math.max(mean / MAX_REACH, Math.min(mean * MAX_REACH, pair.after() / pair.before()));
            marks.add(
                    new RowPanel.Mark(DOT, at, "", tooltip(pair.second().cell(), metric, pair.before(), pair.after())));
        }
        marks.add(new RowPanel.Mark(
                MEAN, mean, "", tooltip(change.judgement().words(), metric, values.before(), values.after())));
        List<RowPanel.Span> spans = change.yardstick()
                .flatMap(Yardstick::betweenSeeds)
                .map(step -> 1 + values.differenceOf(step) / values.before())
                .map(factor -> List.of(new RowPanel.Span(1 / factor, factor, true)))
                .orElse(List.of());
        String note = (change.judgement().sign() + " " + ChangeText.change(values.change())).strip();
        return new RowPanel.Row(values.scope().label(), note, CellReference.NONE, spans, marks);
    }

    private static String tooltip(String subject, Metric metric, double before, double after) {
        return subject + ": " + ChangeText.mean(metric, before) + " → " + ChangeText.withUnit(metric, after);
    }

    private static String caption(RunComparison run, Map<Metric, List<OverallChange>> byMetric) {
        List<String> rest = run.overall().stream()
                .filter(change -> !hasMultiple(change))
                .map(change -> change.values().metric().words())
                .distinct()
                .toList();
        return Figure.sentences(
                byMetric.isEmpty() ? "" : "No dot is drawn further than a factor of " + MAX_REACH + " from its mean.",
                byMetric.values().stream().anyMatch(changes -> changes.size() > MAX_ROWS)
                        ? "Each metric shows at most " + MAX_ROWS + " rows."
                        : "",
                rest.isEmpty()
                        ? ""
                        : "Only the tables have the changes from or to 0, and those of metrics that are usually 0: "
                                + Conclusion.listed(rest) + ".");
    }
}
