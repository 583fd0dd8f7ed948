package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.PanelDrawing;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.report.analysis.Dimension;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws each test as a dot that links to its cell. The dot's shape shows whether the test failed. */
record Dots(ChartView view, Function<CellRecord, CellReference> links) {
    private static final Chart.Entry FAILED = key(MarkStyle.Shape.RED_CROSS, "not valid");
    private static final Chart.Entry MISSED = key(MarkStyle.Shape.RED_TRIANGLE, "misses an expectation");
    private static final Chart.Entry LIMIT = key(MarkStyle.Shape.DASHED_LINE, "limit");

    private static Chart.Entry key(MarkStyle.Shape shape, String name) {
        return new Chart.Entry(new MarkStyle("", shape, false), name);
    }

    List<Chart.Entry> legend() {
        List<String> names = view.lines().map(Dimension::labels).orElse(List.of("valid"));
        Stream<Chart.Entry> lines = IntStream.range(0, names.size())
                .mapToObj(line -> new Chart.Entry(MarkStyle.ofAlternative(line), names.get(line)));
        return Stream.concat(lines, Stream.of(FAILED, MISSED, LIMIT)).toList();
    }

    /** The indices of the entries of the legend that a plot of these cells needs. */
    Set<Integer> series(List<CellRecord> cells, ValueAxis axis) {
        List<Chart.Entry> legend = legend();
        Set<Integer> series = new TreeSet<>();
        for (CellRecord cell : cells) {
            series.add(view.line(cell));
            failure(cell).ifPresent(entry -> series.add(legend.indexOf(entry)));
        }
        if (!axis.limits().isEmpty()) {
            series.add(legend.indexOf(LIMIT));
        }
        return series;
    }

    private static Optional<Chart.Entry> failure(CellRecord cell) {
        if (cell.status() != CellStatus.VALID) {
            return Optional.of(FAILED);
        }
        return cell.grade() == Grade.MISSED ? Optional.of(MISSED) : Optional.empty();
    }

    /** Spreads the repeats of a setting from -0.5 to 0.5, so that equal values do not hide each other. */
    static double offset(int repeat, int repeats) {
        return (repeat + 0.5) / repeats - 0.5;
    }

    /** Gives the cell's colour to everything up to {@link PanelDrawing#end}. */
    void begin(PanelDrawing drawing, CellRecord cell) {
        int series = view.line(cell);
        drawing.begin(series, MarkStyle.ofAlternative(series), "");
    }

    void draw(PanelDrawing drawing, CellRecord cell, double x, double y) {
        MarkStyle usual = MarkStyle.ofAlternative(view.line(cell)).small();
        drawing.mark(failure(cell).map(Chart.Entry::look).orElse(usual), x, y, true, "", links.apply(cell));
    }
}
