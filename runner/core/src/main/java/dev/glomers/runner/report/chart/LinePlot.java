package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.Panel;
import dev.glomers.checkers.drawing.PanelDrawing;
import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Draws tests over a number, with a line through the means of the settings that differ only in that number. */
record LinePlot(List<CellRecord> cells, DotLayout layout, ValueAxis axis, Dots dots) implements Panel {
    private static final int LEFT = 50;
    private static final int HEIGHT = 130;
    private static final int HEIGHT_AMONG_OTHERS = 100;
    private static final int TEXT_LINE = 17;
    private static final int GAP = 6;
    private static final int MAX_TICKS = 6;

    /** A logarithmic axis bends a straight line, so it is only for values that would otherwise lie on each other. */
    private static final double MIN_FACTOR_FOR_LOG = 50;

    // These are shares of the plot's width.
    private static final double FACET_GAP = 0.04;
    private static final double MAX_SERIES_WIDTH = 0.016;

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
        return LEFT;
    }

    @Override
    public int height() {
        return layout.strips().stream().mapToInt(this::height).sum();
    }

    private int height(DotLayout.Strip strip) {
        return heightAbove(strip) + scaleHeight() + 2 * TEXT_LINE + GAP;
    }

    /** The room above a strip's scale: for its title, for those of its facets, and for tests without a value. */
    private int heightAbove(DotLayout.Strip strip) {
        return GAP
                + (strip.title().isEmpty() ? 0 : TEXT_LINE)
                + (strip.facets().get(0).title().isEmpty() ? 0 : TEXT_LINE)
                + (lacksValues(strip) ? TEXT_LINE : 0);
    }

    private int scaleHeight() {
        return layout.strips().size() == 1 ? HEIGHT : HEIGHT_AMONG_OTHERS;
    }

    private boolean lacksValues(DotLayout.Strip strip) {
        return strip.facets().stream()
                .flatMap(facet -> facet.cells().stream())
                .anyMatch(cell -> axis.coordinate(cell).isEmpty());
    }

    /** The part of a drawing that the scale of a strip takes, in pixels. */
    private record Band(PanelDrawing drawing, double top, double height) {
        double y(double coordinate) {
            return top + height * (1 - coordinate);
        }
    }

    @Override
    public void draw(PanelDrawing drawing, List<MarkStyle> styles) {
        int top = 0;
        for (DotLayout.Strip strip : layout.strips()) {
            drawStrip(drawing, strip, top);
            top += height(strip);
        }
    }

    private void drawStrip(PanelDrawing drawing, DotLayout.Strip strip, int top) {
        Band band = new Band(drawing, top + heightAbove(strip), scaleHeight());
        int baseline = top + 12;
        if (!strip.title().isEmpty()) {
            drawing.centredText("head", 0.5, baseline, fitted(strip.title(), 1));
            baseline += TEXT_LINE;
        }
        if (lacksValues(strip)) {
            drawing.label("quiet", band.top() - TEXT_LINE, DotChart.NO_VALUE);
        }
        axis.ticks(MAX_TICKS).forEach(tick -> drawing.label("quiet", band.y(tick.coordinate()), tick.text()));
        double width = (1 + FACET_GAP) / strip.facets().size() - FACET_GAP;
        double left = 0;
        for (DotLayout.Facet facet : strip.facets()) {
            if (!facet.title().isEmpty()) {
                drawing.centredText("", left + width / 2, baseline, fitted(facet.title(), width));
            }
            drawFacet(band, strip, facet, left, width);
            left += width + FACET_GAP;
        }
        String name = SettingWords.axis(strip.across()) + (isLogarithmic(strip.values()) ? " (log)" : "");
        drawing.centredText("quiet", 0.5, band.y(0) + 2 * TEXT_LINE - 2, fitted(name, 1));
    }

    private void drawFacet(Band band, DotLayout.Strip strip, DotLayout.Facet facet, double left, double width) {
        for (ValueAxis.Tick tick : axis.ticks(MAX_TICKS)) {
            band.drawing().line("line", left, left + width, band.y(tick.coordinate()), band.y(tick.coordinate()));
        }
        List<Double> sharedLimits = new ArrayList<>(axis.coordinatesOfLimits(new CellGroup(facet.cells())));
        CellGroup.of(facet.cells()).forEach(setting -> sharedLimits.retainAll(axis.coordinatesOfLimits(setting)));
        sharedLimits.forEach(limit -> band.drawing().line("limit", left, left + width, band.y(limit), band.y(limit)));
        List<String> values = strip.values();
        double slot = width / values.size();
        List<Double> xs = coordinates(values).stream()
                .map(coordinate -> left + slot / 2 + coordinate * (width - slot))
                .toList();
        drawValues(band, values, xs);
        Colouring colouring = layout.colouring();
        boolean joinsColours = colouring.axes().contains(strip.across());
        int seriesCount = colouring.names().size();
        double seriesWidth = Math.min(MAX_SERIES_WIDTH, 0.6 * slot / seriesCount);
        List<String> others = layout.axes().stream()
                .filter(name -> !name.equals(strip.across()))
                .toList();
        for (List<CellRecord> line : Axes.split(facet.cells(), others)) {
            int series = colouring.series(line.get(0));
            double shift = joinsColours ? 0 : Dots.offset(series, seriesCount) * seriesCount * seriesWidth;
            SortedMap<Double, List<CellRecord>> settings = new TreeMap<>(CellGroup.by(
                    line, cell -> shift + xs.get(values.indexOf(Axes.value(cell, strip.across())))));
            dots.begin(band.drawing(), line.get(0));
            // A line from one design to the next is grey, like an axis.
            drawMeans(band, settings, joinsColours ? "mean axis" : "mean");
            band.drawing().end();
            settings.forEach((x, repeats) -> drawSetting(band, repeats, x, seriesWidth));
        }
    }

    /** Writes as many of the values below a facet as fit on a phone. */
    private void drawValues(Band band, List<String> values, List<Double> xs) {
        double free = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < values.size(); i++) {
            double half = (TextWidth.PROSE.of(values.get(i)) + 4) / 2 / narrowest();
            if (xs.get(i) - half >= free) {
                band.drawing().centredText("quiet", xs.get(i), band.y(0) + TEXT_LINE, values.get(i));
                free = xs.get(i) + half;
            }
        }
    }

    /** A setting without a valid test interrupts the line. */
    private void drawMeans(Band band, SortedMap<Double, List<CellRecord>> settings, String style) {
        List<Double> xs = List.copyOf(settings.keySet());
        List<Optional<Double>> means = settings.values().stream()
                .map(CellGroup::new)
                .map(axis::coordinateOfMean)
                .toList();
        for (int i = 1; i < xs.size(); i++) {
            Optional<Double> from = means.get(i - 1);
            Optional<Double> to = means.get(i);
            if (from.isPresent() && to.isPresent()) {
                band.drawing().line(style, xs.get(i - 1), xs.get(i), band.y(from.get()), band.y(to.get()));
            }
        }
    }

    private void drawSetting(Band band, List<CellRecord> repeats, double x, double width) {
        dots.begin(band.drawing(), repeats.get(0));
        for (double limit : axis.coordinatesOfLimits(new CellGroup(repeats))) {
            band.drawing().line("limit", x - width, x + width, band.y(limit), band.y(limit));
        }
        for (int i = 0; i < repeats.size(); i++) {
            double y = axis.coordinate(repeats.get(i)).map(band::y).orElse(band.top() - TEXT_LINE);
            dots.draw(band.drawing(), repeats.get(i), x + Dots.offset(i, repeats.size()) * width, y);
        }
        band.drawing().end();
    }

    /** The coordinates of ascending numbers from 0 to 1. */
    private static List<Double> coordinates(List<String> values) {
        boolean isLogarithmic = isLogarithmic(values);
        List<Double> numbers = values.stream()
                .map(Axes::number)
                .map(number -> isLogarithmic ? StrictMath.log(number) : number)
                .toList();
        double range = numbers.get(numbers.size() - 1) - numbers.get(0);
        return numbers.stream()
                .map(number -> range == 0 ? 0.5 : (number - numbers.get(0)) / range)
                .toList();
    }

    private static boolean isLogarithmic(List<String> ascending) {
        double lowest = Axes.number(ascending.get(0));
        return ascending.size() > 2
                && lowest > 0
                && Axes.number(ascending.get(ascending.size() - 1)) >= MIN_FACTOR_FOR_LOG * lowest;
    }

    private String fitted(String text, double width) {
        return TextWidth.PROSE.cutInside(text, width * narrowest());
    }
}
