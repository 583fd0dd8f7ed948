package dev.glomers.runner.report.chart;

import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.answer.Alternative;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The axis of a metric in a {@link DotChart}.
 *
 * @param limits those that are near enough to the values to be drawn
 */
record ValueAxis(Metric metric, Scale scale, List<Double> limits) {
    private static final double MIN_MS_FOR_SECONDS = 3000;

    /** @param coordinate from 0 at the start of the axis to 1 at its end */
    record Tick(double coordinate, String text) {}

    /** @param isOneCurve whether the chart shows only how a value grows, which a logarithmic axis would flatten */
    static ValueAxis of(Metric metric, List<CellRecord> cells, boolean isOneCurve) {
        List<Double> values = new ArrayList<>(new CellGroup(cells).figures(metric));
        double max = values.stream().reduce(0.0, Math::max);
        List<Double> limits = Numbers.limits(cells, metric).stream()
                .filter(limit -> limit > 0 && limit <= 2 * max)
                .toList();
        values.addAll(limits);
        Scale scale = isOneCurve
                ? Scale.linear(values.stream().reduce(0.0, Math::max))
                : Scale.over(values, metric.unit() == Metric.Unit.MILLIS && !metric.isUsuallyZero());
        return new ValueAxis(metric, scale, limits);
    }

    private boolean isInSeconds() {
        return metric.unit() == Metric.Unit.MILLIS && !scale.logarithmic() && scale.high() >= MIN_MS_FOR_SECONDS;
    }

    /** {@code Time without service in s}. */
    String title() {
        String name = isInSeconds() ? metric.words() + " in s" : Numbers.nameWithUnit(metric);
        return Character.toUpperCase(name.charAt(0)) + name.substring(1) + (scale.logarithmic() ? " (log)" : "");
    }

    /** At most this many ticks, at regular steps. */
    List<Tick> ticks(int max) {
        List<Double> all = scale.ticks().stream()
                .filter(value -> metric.unit() != Metric.Unit.COUNT || value == Math.rint(value))
                .filter(value -> metric.unit() != Metric.Unit.FRACTION || value < 1.001)
                .toList();
        List<Double> powers = all.stream()
                .filter(value -> Math.abs(Math.IEEEremainder(StrictMath.log10(value), 1)) < 1e-9)
                .toList();
        List<Double> round = scale.logarithmic() && powers.size() > 1 ? powers : all;
        int step = (round.size() + max - 1) / max;
        List<Tick> ticks = new ArrayList<>();
        for (int i = 0; i < round.size(); i += step) {
            double value = round.get(i);
            ticks.add(new Tick(scale.coordinate(value), UnitFormat.threeDigits(isInSeconds() ? value / 1000 : value)));
        }
        // A logarithmic axis has no zero, so zeros lie at its start.
        if (scale.atMost()) {
            ticks.removeIf(tick -> tick.coordinate() < 1.0 / max);
            ticks.add(0, new Tick(0, "≤ " + UnitFormat.threeDigits(scale.low())));
        }
        return ticks;
    }

    /** The test must have a value. */
    double coordinate(CellRecord cell) {
        return scale.coordinate(Objects.requireNonNull(cell.metric(metric)));
    }

    /** The coordinate of the number that tables show for a configuration. */
    Optional<Double> coordinateOfMean(List<CellRecord> repeats) {
        return Optional.of(Alternative.sample(repeats, metric))
                .filter(sample -> sample.size() > 0)
                .map(sample -> scale.coordinate(sample.mean()));
    }

    List<Double> coordinatesOfLimits(List<CellRecord> cells) {
        return Numbers.limits(cells, metric).stream()
                .filter(limits::contains)
                .map(scale::coordinate)
                .toList();
    }
}
