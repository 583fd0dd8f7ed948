package dev.glomers.runner.report.compare;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.chart.Figure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A run's metrics as multiples of the base's: a panel with its own axis for each metric, and a row for each cell that
 * changed.
 */
final class ChangePicture {
    private static final int MAX_ROWS = 10;
    /** Smaller multiples are drawn as this one. */
    private static final double LEAST = 1e-3;

    /** An interval is drawn to at most this factor below both values. One that reaches 0 would squeeze all other rows. */
    private static final double MAX_REACH = 4;

    private static final List<Chart.Entry> LEGEND =
            List.of(new Chart.Entry(MarkStyle.ofSeries(0, true), "run"), new Chart.Entry(MarkStyle.LIMIT, "base"));

    private ChangePicture() {}

    private static boolean hasMultiple(Delta delta) {
        return !delta.metric().isUsuallyZero()
                && delta.difference().before() > 0
                && delta.difference().after() > 0;
    }

    /** The base with this difference, as a multiple of the base. */
    private static double multiple(Delta delta, double difference) {
        return Math.max(
                LEAST,
                (delta.difference().before() + difference) / delta.difference().before());
    }

    private static String measurements(Delta delta) {
        return delta.before() + " → " + delta.after();
    }

    /** Null if no comparable metric changed. */
    static @Nullable Figure of(RunComparison run, int place) {
        List<Delta> all = run.deltas()
                .filter(delta -> delta.obstacle() == Comparability.Obstacle.NONE)
                .toList();
        if (all.stream().allMatch(Delta::looksTheSame)) {
            return null;
        }
        Map<Metric, List<Delta>> byMetric = all.stream()
                .filter(delta -> hasMultiple(delta) && !delta.looksTheSame())
                .collect(groupingBy(Delta::metric, LinkedHashMap::new, toList()));
        RowLabels labels = RowLabels.of(all.stream().map(Delta::cell).toList());
        String title = "metrics as multiples of the base's; the table below has the values";
        List<Panel> panels = panels(run, byMetric, labels);
        Chart chart = new Chart(title, LEGEND, "times the base (logarithmic)", panels, List.of(), false);
        String heading = "Metrics as multiples of the base's";
        return new Figure(
                "changes-" + place,
                new Figure.Picture("", heading, chart, Figure.sentences(labels.caption(), caption(all, byMetric))));
    }

    private static List<Panel> panels(RunComparison run, Map<Metric, List<Delta>> byMetric, RowLabels labels) {
        List<Panel> panels = new ArrayList<>();
        byMetric.forEach((metric, deltas) -> {
            List<RowPanel.Row> rows = farthest(deltas).stream()
                    .map(delta -> row(delta, run.judgement(delta), labels))
                    .toList();
            Axis axis = new Axis("", Scale.ofMultiples(RowPanel.values(rows)));
            panels.add(new RowPanel(deltas.get(0).title(), axis, rows, CellReference.NONE, 0));
        });
        return panels;
    }

    /** The largest changes, in the order of the cells. */
    private static List<Delta> farthest(List<Delta> deltas) {
        List<Delta> kept = deltas.stream()
                .sorted(comparing(delta -> -Math.abs(
                        StrictMath.log(multiple(delta, delta.difference().value())))))
                .limit(MAX_ROWS)
                .toList();
        return deltas.stream().filter(kept::contains).toList();
    }

    private static RowPanel.Row row(Delta delta, Judgement judgement, RowLabels labels) {
        double multiple = multiple(delta, delta.difference().value());
        double low = delta.difference()
                .interval()
                .map(it -> Math.max(multiple(delta, it.low()), Math.min(1, multiple) / MAX_REACH))
                .orElse(Math.min(1, multiple));
        double high = delta.difference()
                .interval()
                .map(it -> multiple(delta, it.high()))
                .orElse(Math.max(1, multiple));
        Metric metric = delta.metric();
        String words = "%s: %s %s, %s, %s"
                .formatted(
                        metric.words(),
                        measurements(delta),
                        metric.unit().suffix(),
                        delta.changeInWords(),
                        judgement.words());
        List<RowPanel.Mark> marks =
                List.of(new RowPanel.Mark(1, 1, "", "the base"), new RowPanel.Mark(0, multiple, "", words));
        return new RowPanel.Row(
                labels.of(delta.cell()),
                (judgement.sign() + " " + measurements(delta)).strip(),
                new RowPanel.Span(low, high, false),
                marks);
    }

    private static String caption(List<Delta> all, Map<Metric, List<Delta>> byMetric) {
        List<String> rest = all.stream()
                .filter(delta -> !hasMultiple(delta) && delta.difference().value() != 0)
                .map(delta -> delta.metric().words())
                .distinct()
                .toList();
        return Figure.sentences(
                byMetric.values().stream().anyMatch(deltas -> deltas.size() > MAX_ROWS)
                        ? "Only the %s largest changes of each metric; the table has all.".formatted(MAX_ROWS)
                        : "",
                all.stream().anyMatch(delta -> delta.difference().interval().isPresent())
                        ? "Lines are 99 % intervals. One that reaches far down is cut, and the table has all of it."
                        : "",
                rest.isEmpty()
                        ? ""
                        : "Only the table has the changes from or to 0, and those of metrics that are usually 0: "
                                + Conclusion.listed(rest) + ".");
    }
}
