package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.format.Axes;
import java.util.List;

/** Draws a row for each setting, with its tests and their mean. */
record RowPlot(DotLayout layout, ValueAxis axis, Dots dots) {
    private static final int ROW = 20;
    private static final int TEXT_LINE = 16;
    private static final int MAX_TICKS = 4;
    /** Wider labels stand above their rows. */
    private static final int MAX_LABEL_WIDTH = 180;

    /** The share of the width that the scale has if tests without a value stand to its right. */
    private static final double SHORTENED = 0.8;

    DotChart.Plot draw(List<CellRecord> cells) {
        List<CellGroup> rows =
                Axes.split(cells, layout.axes().contains("nemesis") ? List.of("nemesis") : List.of()).stream()
                        .flatMap(underSameFaults -> CellGroup.of(underSameFaults).stream())
                        .toList();
        double labelWidth = TextWidth.PROSE.widest(rows.stream().map(this::label));
        boolean areLabelsAbove = labelWidth > MAX_LABEL_WIDTH;
        int left = 12 + (areLabelsAbove ? 0 : (int) labelWidth);
        int step = ROW + (areLabelsAbove ? TEXT_LINE : 0);
        int bottom = step * rows.size();
        boolean lacksValues = cells.stream().anyMatch(cell -> axis.place(cell).isEmpty());
        double width = lacksValues ? SHORTENED : 1;
        for (ValueAxis.Tick tick : axis.ticks(MAX_TICKS)) {
            dots.line("line", width * tick.place(), 0, width * tick.place(), bottom);
            dots.text("quiet middle", width * tick.place(), bottom + TEXT_LINE, tick.text());
        }
        if (lacksValues) {
            dots.text("quiet middle", 1, bottom + TEXT_LINE, DotChart.NO_VALUE);
        }
        for (int i = 0; i < rows.size(); i++) {
            double y = (i + 1) * step - ROW / 2.0;
            String label = TextWidth.PROSE.cutInside(label(rows.get(i)), DotChart.narrowest(0));
            if (areLabelsAbove) {
                dots.text("name", 0, y - 12, label);
            } else {
                dots.label("name", y, label);
            }
            draw(rows.get(i), y, width);
        }
        return new DotChart.Plot(dots.markup(), left, bottom + TEXT_LINE + 6);
    }

    private void draw(CellGroup row, double y, double width) {
        int series = layout.series(row.first());
        double reach = 0.4 * ROW;
        dots.line("line row", 0, y, width, y);
        dots.begin(series);
        axis.placesOfLimits(row).forEach(x -> dots.line(Dots.LIMIT, width * x, y - reach, width * x, y + reach));
        if (row.isRepeated()) {
            axis.placeOfMean(row).ifPresent(x -> dots.line("mean", width * x, y - reach, width * x, y + reach));
        }
        for (int i = 0; i < row.cells().size(); i++) {
            CellRecord cell = row.cells().get(i);
            double x = axis.place(cell).map(place -> width * place).orElse(1.0);
            dots.dot(cell, series, x, y + Dots.offset(i, row.cells().size()) * reach);
        }
        dots.end();
    }

    private String label(CellGroup row) {
        return layout.axes().isEmpty()
                ? Axes.labelWithCase(row.first(), List.of())
                : Axes.label(row.first(), layout.axes());
    }
}
