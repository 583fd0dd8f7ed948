package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.PanelDrawing;
import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.format.Axes;
import java.util.List;
import java.util.Set;

/** Draws a row for each setting, with its tests and their mean. */
record RowPlot(List<CellRecord> cells, DotLayout layout, ValueAxis axis, Dots dots) implements Panel {
    private static final int ROW = 20;
    private static final int TEXT_LINE = 16;
    private static final int MAX_TICKS = 4;
    /** Wider labels stand above their rows. */
    private static final int MAX_LABEL_WIDTH = 180;

    /** The share of the width that the scale has if tests without a value stand to its right. */
    private static final double SHORTENED = 0.8;

    @Override
    public String title() {
        return axis.title();
    }

    @Override
    public Set<Integer> series() {
        return dots.series(cells, axis);
    }

    @Override
    public int left() {
        return 12 + (areLabelsAbove() ? 0 : (int) labelWidth());
    }

    @Override
    public int height() {
        return rowHeight() * rows().size() + TEXT_LINE + 6;
    }

    private List<CellGroup> rows() {
        return Axes.split(cells, layout.axes().contains("nemesis") ? List.of("nemesis") : List.of()).stream()
                .flatMap(underSameFaults -> CellGroup.of(underSameFaults).stream())
                .toList();
    }

    private double labelWidth() {
        return TextWidth.PROSE.widest(rows().stream().map(this::label));
    }

    private boolean areLabelsAbove() {
        return labelWidth() > MAX_LABEL_WIDTH;
    }

    private int rowHeight() {
        return ROW + (areLabelsAbove() ? TEXT_LINE : 0);
    }

    @Override
    public void draw(PanelDrawing drawing, List<MarkStyle> styles) {
        List<CellGroup> rows = rows();
        boolean areLabelsAbove = areLabelsAbove();
        int step = rowHeight();
        int bottom = step * rows.size();
        boolean lacksValues =
                cells.stream().anyMatch(cell -> axis.coordinate(cell).isEmpty());
        double width = lacksValues ? SHORTENED : 1;
        for (ValueAxis.Tick tick : axis.ticks(MAX_TICKS)) {
            drawing.line("line", width * tick.coordinate(), width * tick.coordinate(), 0, bottom);
            drawing.centredText("quiet", width * tick.coordinate(), bottom + TEXT_LINE, tick.text());
        }
        if (lacksValues) {
            drawing.centredText("quiet", 1, bottom + TEXT_LINE, DotChart.NO_VALUE);
        }
        for (int i = 0; i < rows.size(); i++) {
            double y = (i + 1) * step - ROW / 2.0;
            String label = TextWidth.PROSE.cutInside(label(rows.get(i)), PHONE - RIGHT);
            if (areLabelsAbove) {
                drawing.textFromLeft("name", y - 12, label);
            } else {
                drawing.label("name", y, label);
            }
            drawRow(drawing, rows.get(i), y, width);
        }
    }

    private void drawRow(PanelDrawing drawing, CellGroup row, double y, double width) {
        double reach = 0.4 * ROW;
        drawing.line("line row", 0, width, y, y);
        dots.begin(drawing, row.first());
        axis.coordinatesOfLimits(row).forEach(x -> drawing.line("limit", width * x, width * x, y - reach, y + reach));
        if (row.isRepeated()) {
            axis.coordinateOfMean(row).ifPresent(x -> drawing.line("mean", width * x, width * x, y - reach, y + reach));
        }
        for (int i = 0; i < row.cells().size(); i++) {
            CellRecord cell = row.cells().get(i);
            double x =
                    axis.coordinate(cell).map(coordinate -> width * coordinate).orElse(1.0);
            dots.draw(drawing, cell, x, y + Dots.offset(i, row.cells().size()) * reach);
        }
        drawing.end();
    }

    private String label(CellGroup row) {
        return layout.axes().isEmpty()
                ? Axes.labelWithCase(row.first(), List.of())
                : Axes.label(row.first(), layout.axes());
    }
}
