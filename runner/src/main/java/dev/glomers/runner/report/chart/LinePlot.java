package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.TextWidth;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.SettingWords;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Draws tests over a number, with a line through the means of the settings that differ only in that number. */
final class LinePlot {
    private static final int LEFT = 50;
    private static final int HEIGHT = 130;
    private static final int HEIGHT_AMONG_OTHERS = 100;
    private static final int TEXT_LINE = 17;
    private static final int MAX_TICKS = 6;

    // These are shares of the plot's width.
    private static final double FACET_GAP = 0.04;
    private static final double MAX_SERIES_WIDTH = 0.016;

    private final DotLayout layout;
    private final ValueAxis axis;
    private final Dots dots;
    private final int height;
    /** Where the current strip's scale ends. */
    private double top;

    LinePlot(DotLayout layout, ValueAxis axis, Dots dots) {
        this.layout = layout;
        this.axis = axis;
        this.dots = dots;
        this.height = layout.strips().size() == 1 ? HEIGHT : HEIGHT_AMONG_OTHERS;
    }

    DotChart.Plot draw() {
        layout.strips().forEach(this::draw);
        return new DotChart.Plot(dots.markup(), LEFT, (int) top);
    }

    private void draw(DotLayout.Strip strip) {
        List<DotLayout.Facet> facets = strip.facets();
        double width = (1 + FACET_GAP) / facets.size() - FACET_GAP;
        if (!strip.title().isEmpty()) {
            dots.text("head middle", 0.5, top + 12, fitted(strip.title(), 1));
            top += TEXT_LINE;
        }
        if (!facets.get(0).title().isEmpty()) {
            for (int i = 0; i < facets.size(); i++) {
                dots.text(
                        "middle",
                        i * (width + FACET_GAP) + width / 2,
                        top + 12,
                        fitted(facets.get(i).title(), width));
            }
            top += TEXT_LINE;
        }
        top += 6;
        if (facets.stream()
                .flatMap(it -> it.cells().stream())
                .anyMatch(cell -> axis.place(cell).isEmpty())) {
            dots.label("quiet", top, DotChart.NO_VALUE);
            top += TEXT_LINE;
        }
        axis.ticks(MAX_TICKS).forEach(tick -> dots.label("quiet", y(tick.place()), tick.text()));
        for (int i = 0; i < facets.size(); i++) {
            draw(strip, facets.get(i), i * (width + FACET_GAP), width);
        }
        top += height + 2 * TEXT_LINE;
        dots.text("quiet middle", 0.5, top - 2, fitted(SettingWords.axis(strip.across()), 1));
        top += 6;
    }

    private void draw(DotLayout.Strip strip, DotLayout.Facet facet, double left, double width) {
        axis.ticks(MAX_TICKS).forEach(tick -> dots.line("line", left, y(tick.place()), left + width, y(tick.place())));
        List<String> values = strip.values();
        double slot = width / values.size();
        List<Double> xs = places(values).stream()
                .map(place -> left + slot / 2 + place * (width - slot))
                .toList();
        drawValues(values, xs);
        int seriesCount = Math.max(1, layout.colourValues().size());
        double seriesWidth = Math.min(MAX_SERIES_WIDTH, 0.6 * slot / seriesCount);
        List<String> others = layout.axes().stream()
                .filter(name -> !name.equals(strip.across()))
                .toList();
        for (List<CellRecord> line : Axes.split(facet.cells(), others)) {
            int series = layout.series(line.get(0));
            double shift = Dots.offset(series, seriesCount) * seriesCount * seriesWidth;
            SortedMap<Double, List<CellRecord>> settings = new TreeMap<>(CellGroup.by(
                    line, cell -> shift + xs.get(values.indexOf(Axes.value(cell, strip.across())))));
            dots.begin(series);
            drawMeans(settings);
            settings.forEach((x, repeats) -> drawSetting(repeats, series, x, seriesWidth));
            dots.end();
        }
    }

    /** Writes as many of the values below a facet as fit on a phone. */
    private void drawValues(List<String> values, List<Double> xs) {
        double free = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < values.size(); i++) {
            double half = (TextWidth.PROSE.of(values.get(i)) + 4) / 2 / DotChart.narrowest(LEFT);
            if (xs.get(i) - half >= free) {
                dots.text("quiet middle", xs.get(i), y(0) + TEXT_LINE, values.get(i));
                free = xs.get(i) + half;
            }
        }
    }

    /** A setting without a valid test interrupts the line. */
    private void drawMeans(SortedMap<Double, List<CellRecord>> settings) {
        List<Double> xs = List.copyOf(settings.keySet());
        List<Optional<Double>> means = settings.values().stream()
                .map(CellGroup::new)
                .map(axis::placeOfMean)
                .toList();
        for (int i = 1; i < xs.size(); i++) {
            Optional<Double> from = means.get(i - 1);
            Optional<Double> to = means.get(i);
            if (from.isPresent() && to.isPresent()) {
                dots.line("mean", xs.get(i - 1), y(from.get()), xs.get(i), y(to.get()));
            }
        }
    }

    private void drawSetting(List<CellRecord> repeats, int series, double x, double width) {
        for (double limit : axis.placesOfLimits(new CellGroup(repeats))) {
            dots.line(Dots.LIMIT, x - width, y(limit), x + width, y(limit));
        }
        for (int i = 0; i < repeats.size(); i++) {
            double y = axis.place(repeats.get(i)).map(this::y).orElse(top - TEXT_LINE);
            dots.dot(repeats.get(i), series, x + Dots.offset(i, repeats.size()) * width, y);
        }
    }

    /** The places of ascending numbers from 0 to 1: to scale, or evenly spaced if some would be too close. */
    private static List<Double> places(List<String> values) {
        List<Double> numbers = values.stream().map(Double::valueOf).toList();
        int last = numbers.size() - 1;
        if (last == 0) {
            return List.of(0.5);
        }
        double range = numbers.get(last) - numbers.get(0);
        boolean haveRoom =
                IntStream.range(0, last).allMatch(i -> numbers.get(i + 1) - numbers.get(i) > range / last / 2);
        return IntStream.rangeClosed(0, last)
                .mapToObj(i -> haveRoom ? (numbers.get(i) - numbers.get(0)) / range : (double) i / last)
                .toList();
    }

    private double y(double place) {
        return top + height * (1 - place);
    }

    private static String fitted(String text, double width) {
        return TextWidth.PROSE.cutInside(text, width * DotChart.narrowest(LEFT));
    }
}
