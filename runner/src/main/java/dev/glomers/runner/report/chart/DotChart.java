package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.Markup;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.checkers.text.WordTable;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** A chart of one metric, in which each test is a dot that links to its cell. A page and an SVG file have the same plot. */
public record DotChart(Metric metric, String title, List<Key> keys, Plot plot) {
    public static final List<Metric> LOSSES = List.of(Metric.LOST_COUNT, Metric.DUPLICATED_COUNT);

    /** Labels the place of the tests that have no value, such as those that crashed. */
    static final String NO_VALUE = "n/a";

    /** Two files fit side by side on GitHub, and one on a phone. */
    private static final int FILE_WIDTH = 400;

    private static final int MARGIN = 8;
    private static final int TEXT_LINE = 18;
    private static final int KEY_WIDTH = 14;

    /** @param left the room for labels, in pixels */
    public record Plot(Markup markup, int left, int height) {}

    /** An entry of the legend. */
    public record Key(String shape, int series, String name) {
        /** Whether the key names a colour, and not an outcome. */
        public boolean isOfSeries() {
            return shape.equals(Dots.shape(series));
        }

        public String symbol(double x, double y) {
            String colour = Dots.COLOURS.get(series);
            return new Markup()
                    .add(
                            "<g fill=\"$\" stroke=\"$\"><use href=\"#$\" x=\"$\" y=\"$\"/></g>",
                            colour,
                            colour,
                            shape,
                            x,
                            y)
                    .toString();
        }
    }

    public static DotChart of(
            Metric metric, List<CellRecord> cells, DotLayout layout, Function<CellRecord, Dots.Link> links) {
        ValueAxis axis = ValueAxis.of(metric, cells);
        Plot plot = layout.strips().isEmpty()
                ? new RowPlot(layout, axis, new Dots(links)).draw(cells)
                : new LinePlot(layout, axis, new Dots(links)).draw();
        List<Key> keys = new ArrayList<>();
        layout.legend().forEach(name -> keys.add(new Key(Dots.shape(keys.size()), keys.size(), name)));
        Stream.of(new Key(Dots.FAILED, 0, "not valid"), new Key(Dots.MISSED, 0, "misses an expectation"))
                .filter(key ->
                        cells.stream().anyMatch(cell -> Dots.shape(cell, 0).equals(key.shape())))
                .forEach(keys::add);
        if (!axis.limits().isEmpty()) {
            keys.add(new Key(Dots.LIMIT, 0, "limit"));
        }
        return new DotChart(metric, axis.title(), keys, plot);
    }

    /** The width of a plot on a phone, in pixels. */
    static double narrowest(int left) {
        return Panel.PHONE - left - Panel.RIGHT;
    }

    /** The chart as an SVG file, with its title and its legend. The subject names the case, and may be empty. */
    public String file(String subject) {
        Markup file = new Markup().raw(Dots.SHAPES + "\n<g class=\"tests\">\n").text("head", MARGIN, TEXT_LINE, title);
        double x = FILE_WIDTH;
        double y = TEXT_LINE;
        for (Key key : keys) {
            String name = TextWidth.PROSE.cutInside(key.name(), narrowest(0));
            double width = 2 * KEY_WIDTH + TextWidth.PROSE.of(name);
            if (x + width > FILE_WIDTH) {
                x = MARGIN;
                y += TEXT_LINE;
            }
            file.raw(key.symbol(x + 5, y - 4)).text("", x + KEY_WIDTH, y, name);
            x += width;
        }
        int left = MARGIN + plot.left();
        file.add("<svg x=\"$\" y=\"$\" width=\"$\"", left, y + MARGIN, FILE_WIDTH - left - Panel.RIGHT)
                .add(" height=\"$\">\n$</svg></g>\n", plot.height(), plot.markup());
        String style =
                WordTable.text(Chart.class, "colours.css") + Chart.style() + WordTable.text(DotChart.class, "dots.css");
        return file.file(
                subject.isEmpty() ? title : subject + ": " + title, FILE_WIDTH, y + 2 * MARGIN + plot.height(), style);
    }
}
