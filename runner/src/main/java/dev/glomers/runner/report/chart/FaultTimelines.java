package dev.glomers.runner.report.chart;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Layer;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.PointPanel;
import dev.glomers.checkers.drawing.PointPanel.Point;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.history.OpType;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellDetail.TimeSeries;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.chart.Figure.Picture;
import dev.glomers.runner.report.effects.Condition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Draws the successful operations of cells with faults over time, and shades the faults. */
public final class FaultTimelines {
    private static final String HEADING = "Successful operations under faults";
    private static final int PANELS_PER_PICTURE = 6;
    private static final int MAX_PANELS = 36;
    private static final int HEIGHT = 110;

    /** No op ends for ten seconds before the final reads. The windows at both ends hide a part of that time. */
    private static final double MIN_REST_SECONDS = 8;

    /** Old archives have only the longest gap. */
    private static final Comparator<CellRecord> WORST_FIRST = comparingDouble(
                    (CellRecord cell) -> value(cell, Metric.DOWNTIME))
            .thenComparingDouble(cell -> value(cell, Metric.LONGEST_GAP))
            .reversed();

    private record Timeline(String label, TimeSeries series) {}

    private final List<String> faults = new ArrayList<>();

    private FaultTimelines() {}

    /** Empty if no cell had a fault. */
    public static List<Figure> of(Variation variation) {
        List<CellRecord> cells = variation.suitsCharts() ? chosen(variation) : List.of();
        List<Timeline> timelines = cells.stream()
                .limit(MAX_PANELS)
                .flatMap(cell -> series(variation, cell).map(it -> new Timeline(variation.label(cell), it)).stream())
                .toList();
        String caption = Figure.sentences(
                "Shaded times had a fault. Correct refusals, the final reads and the wait for them are not drawn.",
                CellGroup.areRepeated(variation.groups())
                        ? "Of each group of repeats, the cell with the worst gaps in service is drawn."
                        : "",
                cells.size() > PANELS_PER_PICTURE
                        ? "The worst cells come first, and each cell's page has its own chart."
                        : "");
        Map<String, Picture> choices = new LinkedHashMap<>();
        for (int from = 0; from < timelines.size(); from += PANELS_PER_PICTURE) {
            int to = Math.min(timelines.size(), from + PANELS_PER_PICTURE);
            Chart chart = new FaultTimelines().chart(timelines.subList(from, to));
            choices.put(
                    (from + 1) + " to " + to,
                    new Picture(from == 0 ? "report-faults.svg" : "", HEADING, chart, caption));
        }
        return Figure.of("faults", HEADING, "cells", choices);
    }

    /** The worst cell of each group with faults. The cases take turns, so that the first picture shows all of them. */
    private static List<CellRecord> chosen(Variation variation) {
        List<CellRecord> worst = variation.groups().stream()
                .map(group -> Collections.min(group.cells(), WORST_FIRST))
                .filter(cell -> cell.metric(Metric.RECOVERS) != null
                        || !Condition.valueOf(cell, TestOption.NEMESIS).equals(Condition.NONE))
                .sorted(WORST_FIRST)
                .toList();
        Map<String, Integer> turns = new LinkedHashMap<>();
        CellGroup.by(worst, CellRecord::name)
                .values()
                .forEach(ofCase -> IntStream.range(0, ofCase.size())
                        .forEach(turn -> turns.put(ofCase.get(turn).id(), turn)));
        return worst.stream()
                .sorted(comparingInt(cell -> turns.getOrDefault(cell.id(), 0)))
                .toList();
    }

    private static double value(CellRecord cell, Metric metric) {
        return Objects.requireNonNullElse(cell.metric(metric), 0.0);
    }

    private static Optional<TimeSeries> series(Variation variation, CellRecord cell) {
        return Archive.detail(variation.run().directory(), cell.id())
                .map(CellDetail::course)
                .filter(series -> !series.faults().isEmpty() && series.windowSeconds() > 0)
                .filter(series -> !busyWindows(series).isEmpty());
    }

    private Chart chart(List<Timeline> timelines) {
        List<Panel> panels = timelines.stream().map(this::panel).toList();
        List<Chart.Entry> legend = new ArrayList<>();
        legend.add(new Chart.Entry(MarkStyle.ofSeries(0, true), "successful operations"));
        faults.forEach(fault -> legend.add(new Chart.Entry(MarkStyle.shade(faults.indexOf(fault)), fault)));
        return Chart.of("successful operations per second over time, with the times of faults", legend, panels);
    }

    private Panel panel(Timeline timeline) {
        TimeSeries series = timeline.series();
        List<Integer> busy = busyWindows(series);
        int last = busy.get(busy.size() - 1);
        double end = (last + 1) * series.windowSeconds();
        List<Layer> layers = new ArrayList<>();
        for (TimeSeries.FaultTime fault : series.faults()) {
            if (fault.from() < end) {
                if (!faults.contains(fault.fault())) {
                    faults.add(fault.fault());
                }
                List<Point> time = List.of(Point.corner(fault.from(), Math.min(fault.to(), end)));
                layers.add(
                        new Layer(Layer.Kind.BANDS, 1 + faults.indexOf(fault.fault()), "", time, CellReference.NONE));
            }
        }
        // Clients stop in the last window, where a lower rate would look like the beginning of an outage.
        List<Point> rates = IntStream.range(busy.get(0), Math.max(last, busy.get(0) + 1))
                .mapToObj(window -> Point.corner(
                        (window + 0.5) * series.windowSeconds(),
                        completed(series, window, true) / series.windowSeconds()))
                .toList();
        layers.add(Layer.curve(0, rates, CellReference.NONE));
        layers.add(new Layer(Layer.Kind.DOTS, 0, "{y} per second at {x} s", rates, CellReference.NONE));
        Axis time = new Axis("seconds since the test began", Scale.until(end));
        double highest = rates.stream().mapToDouble(Point::y).max().orElse(0);
        Axis upwards = new Axis("successful operations per second", Scale.over(List.of(highest), false));
        return new PointPanel(timeline.label(), HEIGHT, time, upwards, layers, List.of(), List.of(), "");
    }

    /** The windows in which any op ended, up to the wait for the final reads. */
    private static List<Integer> busyWindows(TimeSeries series) {
        int windows = series.curves().stream()
                .mapToInt(curve -> curve.completed().size())
                .max()
                .orElse(0);
        List<Integer> busy = IntStream.range(0, windows)
                .filter(window -> completed(series, window, false) > 0)
                .boxed()
                .toList();
        double lastFault = series.faults().stream()
                .mapToDouble(TimeSeries.FaultTime::from)
                .max()
                .orElse(0);
        for (int i = busy.size() - 1; i > 0; i--) {
            double from = (busy.get(i - 1) + 1) * series.windowSeconds();
            double to = busy.get(i) * series.windowSeconds();
            // A long silence during a fault is an outage, and must stay in the picture.
            boolean isAfterFaults =
                    to > lastFault && series.faults().stream().allMatch(fault -> to - fault.to() >= MIN_REST_SECONDS);
            if (to - from >= MIN_REST_SECONDS && isAfterFaults) {
                return busy.subList(0, i);
            }
        }
        return busy;
    }

    private static int completed(TimeSeries series, int window, boolean onlySuccessful) {
        return series.curves().stream()
                .filter(curve -> !onlySuccessful || curve.outcome().equals(OpType.OK.label()))
                .filter(curve -> window < curve.completed().size())
                .mapToInt(curve -> curve.completed().get(window))
                .sum();
    }
}
