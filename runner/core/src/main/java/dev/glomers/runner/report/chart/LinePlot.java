package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.PanelDrawing;
import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.SettingWords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Draws tests over a number, with a line through the means of the configurations that differ only in that number. */
record LinePlot(String title, List<CellRecord> cells, Dimension across, ValueAxis axis, Dots dots) implements Panel {
    private static final int LEFT = 50;
    private static final int TOP = 6;
    private static final int HEIGHT = 170;
    private static final int TEXT_LINE = 17;
    private static final int MAX_TICKS = 6;

    // These are shares of the plot's width.
    private static final double MARGIN = 0.05;
    private static final double WIDTH_OF_REPEATS = 0.016;

    @Override
    public Set<Integer> series() {
        return dots.series(cells, axis);
    }

    @Override
    public int left() {
        return LEFT;
    }

    @Override
    public int height() {
        return TOP + HEIGHT + 2 * TEXT_LINE + TOP;
    }

    @Override
    public void draw(PanelDrawing drawing, List<MarkStyle> styles) {
        for (ValueAxis.Tick tick : axis.ticks(MAX_TICKS)) {
            drawing.label("quiet", y(tick.coordinate()), tick.text());
            drawing.line("line", 0, 1, y(tick.coordinate()), y(tick.coordinate()));
        }
        axis.coordinatesOfLimits(cells).forEach(limit -> drawing.line("limit", 0, 1, y(limit), y(limit)));
        drawValues(drawing);
        CellGroup.by(cells, dots.view()::line).values().forEach(line -> drawLine(drawing, line));
    }

    /** Writes as many of the values as fit on a phone. */
    private void drawValues(PanelDrawing drawing) {
        double free = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < across.size(); i++) {
            double half = (TextWidth.PROSE.of(across.values().get(i)) + 4) / 2 / narrowest();
            if (x(i) - half >= free) {
                drawing.centredText(
                        "quiet", x(i), y(0) + TEXT_LINE, across.values().get(i));
                free = x(i) + half;
            }
        }
        drawing.centredText("quiet", 0.5, y(0) + 2 * TEXT_LINE, SettingWords.axis(across.name()));
    }

    /** A configuration without a mean interrupts the line. */
    private void drawLine(PanelDrawing drawing, List<CellRecord> line) {
        dots.begin(drawing, line.get(0));
        Map<Integer, List<CellRecord>> byValue = CellGroup.by(line, across::indexOf);
        byValue.forEach((index, repeats) -> {
            Optional<Double> from = axis.coordinateOfMean(byValue.getOrDefault(index - 1, List.of()));
            Optional<Double> to = axis.coordinateOfMean(repeats);
            if (from.isPresent() && to.isPresent()) {
                drawing.line("mean", x(index - 1), x(index), y(from.get()), y(to.get()));
            }
            for (int i = 0; i < repeats.size(); i++) {
                dots.draw(
                        drawing,
                        repeats.get(i),
                        x(index) + Dots.offset(i, repeats.size()) * WIDTH_OF_REPEATS,
                        y(axis.coordinate(repeats.get(i))));
            }
        });
        drawing.end();
    }

    private double x(int index) {
        double lowest = Axes.number(across.values().get(0));
        double range = Axes.number(across.values().get(across.size() - 1)) - lowest;
        return range == 0
                ? 0.5
                : MARGIN + (1 - 2 * MARGIN) * (Axes.number(across.values().get(index)) - lowest) / range;
    }

    private static double y(double coordinate) {
        return TOP + HEIGHT * (1 - coordinate);
    }
}
