package dev.glomers.checkers.drawing;

import dev.glomers.checkers.drawing.LabelPlacement.Spot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Rows of marks on one axis. Short labels are to the left of their rows. If any label is long, all labels are above
 * their rows.
 *
 * @param roomForLabels the space for labels to the left of the plot, in pixels; 0 if the labels are above their rows
 */
public record RowPanel(String title, Axis axis, List<Row> rows, int roomForLabels) implements Panel {
    private static final int ROW = 22;
    private static final int HIGH_ROW = 44;
    private static final int TOP = 4;
    /** The distance from the line of a high row up to the baseline of its label. */
    private static final int ABOVE = 14;

    private static final double WIDEST_AT_LEFT = 125;

    private static final double MAX_NAME_WIDTH = 170;

    /** The span is drawn behind the marks. */
    public record Row(String label, Span span, List<Mark> marks) {}

    /** A range of values. A broad one looks like a bar. */
    public record Span(double from, double to, boolean broad) {}

    /**
     * @param series an index in the legend; -1 for a name without a mark
     * @param at the value
     * @param name a text beside the mark, if there is room; may be empty
     * @param words the text of a tooltip
     */
    public record Mark(int series, double at, String name, String words) {}

    /** Creates the only panel of a chart. */
    public static RowPanel of(Axis axis, List<Row> rows) {
        return new RowPanel("", axis, rows, room(rows));
    }

    /**
     * Computes {@link #roomForLabels} for all rows of a chart together, so that the plots of its panels have the same
     * width.
     */
    public static int room(List<Row> rows) {
        double widest = TextWidth.PROSE.widest(rows.stream().map(Row::label));

        return widest > WIDEST_AT_LEFT ? 0 : (int) widest;
    }

    /** Collects all values in these rows, to compute their scale. */
    public static List<Double> values(List<Row> rows) {
        List<Double> values = new ArrayList<>();
        for (Row row : rows) {
            row.marks().forEach(mark -> values.add(mark.at()));
            values.addAll(List.of(row.span().from(), row.span().to()));
        }
        return values;
    }

    private boolean isHigh() {
        return roomForLabels == 0;
    }

    private int rowHeight() {
        int lines = rows.stream().mapToInt(row -> label(row).size()).max().orElse(1);
        return isHigh() ? HIGH_ROW + (lines - 1) * TextWidth.LINE_HEIGHT : ROW;
    }

    @Override
    public Set<Integer> series() {
        Set<Integer> series = new TreeSet<>();
        rows.forEach(row -> row.marks().forEach(mark -> series.add(mark.series())));
        return series;
    }

    @Override
    public PanelData data() {
        List<PanelData.Points> points = new ArrayList<>();
        for (Row row : rows) {
            for (Mark mark : row.marks()) {
                if (mark.series() >= 0) {
                    String label = mark.words().isEmpty() ? row.label() : row.label() + ", " + mark.words();
                    points.add(new PanelData.Points(mark.series(), label, List.of(mark.at())));
                }
            }
        }
        return new PanelData(List.of(axis.name()), points);
    }

    @Override
    public int left() {
        double first = TextWidth.PROSE.of(axis.ticksAcross(PHONE).get(0).text()) / 2;
        return Math.max(12 + roomForLabels, (int) first + 1);
    }

    @Override
    public int height() {
        return TOP + rowHeight() * rows.size() + axis.heightBelow(narrowest());
    }

    @Override
    public void draw(PanelDrawing drawing, List<MarkStyle> styles) {
        axis.drawBelow(drawing, narrowest(), TOP, TOP + rowHeight() * rows.size());
        IntStream indexes = IntStream.range(0, rows.size());
        boolean namesHaveRoom = indexes.allMatch(index -> put(names(index), index, true));
        for (int index = 0; index < rows.size(); index++) {
            Row row = rows.get(index);
            double y = y(index);
            drawing.line("line", 0, 1, y, y);
            Span span = row.span();
            drawing.line(span.broad() ? "band" : "span", at(span.from()), at(span.to()), y, y);
            List<String> lines = label(row);
            for (int line = 0; line < lines.size(); line++) {
                double raised = y - (lines.size() - 1 - line) * TextWidth.LINE_HEIGHT;
                drawing.text(labelSpot(raised), isHigh() ? "name" : "", lines.get(line));
            }

            LabelPlacement names = names(index);
            put(names, index, namesHaveRoom);
            names.drawTo(drawing, "name quiet");
        }
        // Create a group for each series, so that a page can hide the series.
        for (int series : series()) {
            if (series >= 0) {
                draw(drawing, series, styles.get(series));
            }
        }
    }

    private void draw(PanelDrawing drawing, int series, MarkStyle style) {
        drawing.begin(series, style, "");
        for (int index = 0; index < rows.size(); index++) {
            for (Mark mark : rows.get(index).marks()) {
                if (mark.series() == series) {

                    drawing.mark(style, at(mark.at()), y(index), style.filled(), mark.words(), CellReference.NONE);
                }
            }
        }
        drawing.end();
    }

    private double y(int index) {
        return TOP + index * rowHeight() + (isHigh() ? rowHeight() - 12 : ROW / 2.0);
    }

    private double at(double value) {
        return axis.scale().coordinate(value);
    }

    private Spot labelSpot(double y) {
        return isHigh() ? new Spot(0, -left(), y - ABOVE, "start") : new Spot(0, -10, y + 4, "end");
    }

    private static List<String> label(Row row) {
        return TextWidth.PROSE.lines(row.label(), PHONE);
    }

    private LabelPlacement names(int index) {
        Row row = rows.get(index);
        double y = y(index);
        LabelPlacement names = new LabelPlacement(narrowest(), y - ROW / 2.0 - (isHigh() ? ABOVE : 0), y + ROW / 2.0);
        row.marks().forEach(mark -> names.keepFree(at(mark.at()), y));
        List<String> lines = label(row);
        names.keepFree(lines.get(lines.size() - 1), labelSpot(y));

        return names;
    }

    /** @return whether all names have room */
    private boolean put(LabelPlacement names, int index, boolean onPhones) {
        boolean haveRoom = true;
        double y = y(index);
        for (Mark mark : rows.get(index).marks()) {
            if (!mark.name().isEmpty()) {
                double at = at(mark.at());
                List<Spot> spots = List.of(
                        new Spot(at, 11, y + 4, "start"),
                        new Spot(at, -11, y + 4, "end"),
                        new Spot(at, 0, y - ABOVE, "middle"));
                String name = TextWidth.PROSE.cutInside(mark.name(), MAX_NAME_WIDTH);
                haveRoom &= names.put(name, spots, onPhones);
            }
        }
        return haveRoom;
    }
}
