package dev.glomers.checkers.drawing;

import static java.util.stream.Collectors.toCollection;

import dev.glomers.checkers.drawing.LabelPlacement.Spot;
import dev.glomers.checkers.drawing.Layer.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A plot of points and lines on two axes.
 *
 * @param plotHeight the height of the plot without the texts around it, in pixels
 * @param layers the layers, with the topmost one at the end
 */
public record PointPanel(String title, int plotHeight, Axis across, Axis upwards, List<Layer> layers, List<Line> lines)
        implements Panel {
    private static final int TOP = 24;
    private static final int NARROWEST_LEFT = 30;
    private static final int TEXT_ROWS = 8;
    private static final int TEXT_ROW = 16;

    /** A line across the whole plot, upright or not, at a value of its axis, for a limit. */
    public record Line(boolean upright, double at, String text) {}

    /** A result that is not valid is not filled. The words are a tooltip, and may be empty. */
    public record Point(double x, double y, boolean filled, String words, CellReference reference) {
        /** Creates a point without a tooltip and without a cell. */
        public static Point corner(double x, double y) {
            return new Point(x, y, true, "", CellReference.NONE);
        }
    }

    @Override
    public Set<Integer> series() {
        return layers.stream().map(Layer::series).collect(toCollection(TreeSet::new));
    }

    @Override
    public int left() {
        double widest =
                TextWidth.PROSE.widest(upwards.ticksUp(plotHeight).stream().map(Axis.Tick::text));
        return Math.max(NARROWEST_LEFT, (int) widest + 13);
    }

    @Override
    public int height() {
        return TOP + plotHeight + across.heightBelow(narrowest());
    }

    @Override
    public Markup attributes() {
        return Markup.of(" data-x=\"$\" data-y=\"$\"", across.ends(), upwards.ends())
                .add(" data-top=\"$\" data-bottom=\"$\"", TOP, TOP + plotHeight);
    }

    @Override
    public PanelData data() {
        List<PanelData.Points> points = new ArrayList<>();
        for (Layer layer : layers) {
            if (layer.series() >= 0 && layer.kind() != Kind.BANDS) {
                Map<String, List<Double>> byWords = new LinkedHashMap<>();
                for (Point point : layer.points()) {
                    byWords.computeIfAbsent(point.words(), any -> new ArrayList<>())
                            .addAll(List.of(point.x(), point.y()));
                }
                byWords.forEach((words, numbers) -> points.add(new PanelData.Points(layer.series(), words, numbers)));
            }
        }
        // A curve can have marks on its corners.
        return new PanelData(
                List.of(across.name(), upwards.name()),
                points.stream().distinct().toList());
    }

    private double x(double value) {
        return across.scale().coordinate(value);
    }

    private double y(double value) {
        return TOP + plotHeight * (1 - upwards.scale().coordinate(value));
    }

    @Override
    public void draw(PanelDrawing drawing, List<MarkStyle> styles) {
        int bottom = TOP + plotHeight;
        layers.stream().filter(layer -> layer.kind() == Kind.BANDS).forEach(layer -> draw(drawing, layer, styles));
        drawing.text(new Spot(0, -left(), 11, "start"), "quiet", upwards.title());
        for (Axis.Tick tick : upwards.ticksUp(plotHeight)) {
            double y = bottom - tick.position() * plotHeight;
            drawing.line("line", 0, 1, y, y);
            drawing.label("", y, tick.text());
        }
        across.drawBelow(drawing, narrowest(), TOP, bottom);
        for (Line line : lines) {
            if (line.upright()) {
                drawing.line("limit", x(line.at()), x(line.at()), TOP, bottom);
            } else {
                drawing.line("limit", 0, 1, y(line.at()), y(line.at()));
            }
        }
        layers.stream().filter(layer -> layer.kind() != Kind.BANDS).forEach(layer -> draw(drawing, layer, styles));
        write(drawing);
    }

    private void draw(PanelDrawing drawing, Layer layer, List<MarkStyle> styles) {
        if (layer.kind() == Kind.AREA) {
            drawing.path(height(), "class=\"shade\" fill=\"gray\"", corners(layer));
            return;
        }
        if (layer.kind() == Kind.FRONTIER) {
            if (layer.points().size() > 1) {
                drawing.add("<g class=\"frontier\">");
                drawing.path(height(), "fill=\"none\"", corners(layer));
                drawing.end();
            }
            return;
        }
        MarkStyle style = styles.get(layer.series());
        drawing.begin(layer.series(), style, layer.words());
        switch (layer.kind()) {
            case MARKS ->
                layer.points()
                        .forEach(it ->
                                drawing.mark(style, x(it.x()), y(it.y()), it.filled(), it.words(), it.reference()));
            case DOTS -> drawing.stretched(height(), dots(layer.points()));
            case BANDS -> layer.points().forEach(interval -> shade(drawing, interval));
            default -> {
                String dashes = style.filled() ? MarkStyle.dashesOf(layer.series()) : "6 4";
                String line = "fill=\"none\" stroke-width=\"2\""
                        + (dashes.isEmpty() ? "" : " stroke-dasharray=\"" + dashes + "\"");
                drawing.path(height(), line, corners(layer));
            }
        }
        drawing.end();
    }

    private void shade(PanelDrawing drawing, Point interval) {
        String left = PanelDrawing.percent(x(interval.x()));
        // What lasts a moment is a line.
        String width = PanelDrawing.percent(Math.max(0.001, x(interval.y()) - x(interval.x())));
        Markup end = PanelDrawing.endWithTooltip("rect", interval.words());
        String template = "<rect class=\"shade\" x=\"$\" y=\"$\" width=\"$\" height=\"$\"$";
        drawing.add(template, left, TOP, width, plotHeight, end);
    }

    private List<double[]> corners(Layer layer) {
        return layer.points().stream()
                .map(point -> new double[] {x(point.x()), y(point.y())})
                .toList();
    }

    /** Draws all dots without tooltips as a single path, and each other dot as a separate path. */
    private Markup dots(List<Point> points) {
        Markup joined = new Markup();
        Markup single = new Markup();
        for (Point point : points) {
            Markup dot = Markup.of("M$ $h0", 1000 * x(point.x()), y(point.y()));
            if (point.words().isEmpty()) {
                joined.add("$", dot);
            } else {
                single.add("<path class=\"dots\" d=\"$\"><title>$</title></path>\n", dot, point.words());
            }
        }
        return Markup.of("<path class=\"dots\" d=\"$\"/>$", joined, single);
    }

    /** Arranges the texts of lines where they hide no mark. */
    private void write(PanelDrawing drawing) {
        LabelPlacement ofLines = new LabelPlacement(narrowest(), TOP, TOP + plotHeight);
        layers.stream()
                .filter(layer -> layer.kind() == Kind.MARKS)
                .flatMap(layer -> layer.points().stream())
                .forEach(point -> ofLines.keepFree(x(point.x()), y(point.y())));
        for (Line line : lines) {
            String text = TextWidth.PROSE.cutInside(line.text(), narrowest() - 20);
            List<Spot> spots = line.upright() ? beside(line) : along(line);
            if (!ofLines.put(text, spots, true)) {
                ofLines.put(text, spots, false);
            }
        }
        ofLines.drawTo(drawing, "name");
    }

    private List<Spot> beside(Line line) {
        List<Spot> spots = new ArrayList<>();
        for (int row = 0; row < TEXT_ROWS; row++) {
            double y = TOP + 14 + TEXT_ROW * row;
            spots.add(new Spot(x(line.at()), -6, y, "end"));
            spots.add(new Spot(x(line.at()), 6, y, "start"));
        }
        return spots;
    }

    /** The possible positions of a line's text, beginning at the right end. */
    private List<Spot> along(Line line) {
        double above = y(line.at()) - 5;
        double below = y(line.at()) + 14;
        return List.of(
                new Spot(1, -6, above, "end"),
                new Spot(1, -6, below, "end"),
                new Spot(0, 6, above, "start"),
                new Spot(0, 6, below, "start"));
    }
}
