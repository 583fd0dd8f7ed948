package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.PanelDrawing;
import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.Dimension;
import java.util.List;
import java.util.Set;

/** Draws a row for each value of an axis that is not numeric, with the tests and the mean of each line. */
record RowPlot(String title, List<CellRecord> cells, Dimension rows, ValueAxis axis, Dots dots) implements Panel {
    private static final int LANE = 10;
    private static final int TEXT_LINE = 16;
    private static final int MAX_TICKS = 4;
    private static final int MAX_LABEL_WIDTH = 150;

    @Override
    public Set<Integer> series() {
        return dots.series(cells, axis);
    }

    @Override
    public int left() {
        return 12 + (int) Math.min(MAX_LABEL_WIDTH, TextWidth.PROSE.widest(rows.labels().stream()));
    }

    @Override
    public int height() {
        return rowHeight() * rows.size() + TEXT_LINE + 6;
    }

    private int rowHeight() {
        return LANE * (1 + dots.view().lines().map(Dimension::size).orElse(1));
    }

    @Override
    public void draw(PanelDrawing drawing, List<MarkStyle> styles) {
        int bottom = rowHeight() * rows.size();
        for (ValueAxis.Tick tick : axis.ticks(MAX_TICKS)) {
            drawing.line("line", tick.coordinate(), tick.coordinate(), 0, bottom);
            drawing.centredText("quiet", tick.coordinate(), bottom + TEXT_LINE, tick.text());
        }
        for (int row = 0; row < rows.size(); row++) {
            drawing.label(
                    "name",
                    (row + 0.5) * rowHeight(),
                    TextWidth.PROSE.cutInside(rows.labels().get(row), MAX_LABEL_WIDTH));
            drawing.line("line row", 0, 1, (row + 1) * rowHeight(), (row + 1) * rowHeight());
        }
        CellGroup.of(cells).forEach(configuration -> draw(drawing, configuration));
    }

    private void draw(PanelDrawing drawing, CellGroup repeats) {
        double y = rows.indexOf(repeats.first()) * rowHeight()
                + LANE * (1 + dots.view().line(repeats.first()));
        dots.begin(drawing, repeats.first());
        axis.coordinatesOfLimits(repeats.cells()).forEach(x -> drawing.line("limit", x, x, y - LANE, y + LANE));
        axis.coordinateOfMean(repeats.cells())
                .ifPresent(x -> drawing.line("mean", x, x, y - LANE / 2.0, y + LANE / 2.0));
        repeats.cells().forEach(cell -> dots.draw(drawing, cell, axis.coordinate(cell), y));
        drawing.end();
    }
}
