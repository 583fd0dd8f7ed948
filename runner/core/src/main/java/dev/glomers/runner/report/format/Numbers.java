package dev.glomers.runner.report.format;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Formats the values of metrics for people. The result is the same in every locale, and has only as many digits as are
 * useful.
 */
public final class Numbers {
    /** Replaces a missing measurement. */
    public static final String NOTHING = "–";

    private Numbers() {}

    /** A measurement without its unit: {@code 1,630}, {@code 4.28}; a dash if it is null. */
    public static String figure(Metric metric, @Nullable Double value) {
        return figure(metric, value, List.of());
    }

    /** A cell's measurement, with enough digits to see whether it meets the cell's limits. */
    public static String figureOf(CellRecord cell, Metric metric) {
        return figure(metric, cell.metric(metric), limits(List.of(cell), metric));
    }

    /** A measurement with enough digits to see on which side of each limit it is. */
    public static String figure(Metric metric, @Nullable Double value, List<Double> limits) {
        if (value == null) {
            return NOTHING;
        }
        BigDecimal exact = BigDecimal.valueOf(value);
        BigDecimal usual = switch (metric.unit()) {
            case COUNT -> exact.setScale(0, RoundingMode.HALF_EVEN);
            // Rounded down, since one lost op in a million must not show as 1.
            case FRACTION -> exact.setScale(4, RoundingMode.DOWN);
            case RATIO, MILLIS -> UnitFormat.roundedToThreeDigits(value);
        };
        List<Double> boundaries = new ArrayList<>(limits);
        if (metric.unit() == Metric.Unit.FRACTION) {
            boundaries.add(0.0);
        }
        return Rounding.isFaithful(usual, exact, boundaries)
                ? UnitFormat.grouped(usual)
                : UnitFormat.exact(rounded(metric, value, Math.max(0, usual.scale()), limits));
    }

    /**
     * Rounds a measurement to at least this many decimals. It gets more if it would otherwise reach a limit, or as a
     * share 0 or 1.
     */
    public static BigDecimal rounded(Metric metric, double value, int decimals, List<Double> limits) {
        return metric.unit() == Metric.Unit.FRACTION
                ? Rounding.share(value, decimals, limits)
                : Rounding.within(value, decimals, limits);
    }

    /** The limits that these cells have for a metric, in the metric's unit. */
    public static List<Double> limits(List<CellRecord> cells, Metric metric) {
        return cells.stream()
                .flatMap(cell -> cell.expectations().stream())
                .filter(expectation -> expectation.metric().equals(metric.label()))
                .flatMap(expectation -> Bound.of(expectation).stream())
                .map(Bound::value)
                .distinct()
                .toList();
    }

    /** A measurement with its unit: {@code 1,630 ms}. */
    public static String withUnit(Metric metric, @Nullable Double value) {
        return value == null
                ? NOTHING
                : (figure(metric, value) + " " + metric.unit().suffix()).strip();
    }

    /** A mean with its unit. A mean count of 0.3 does not show as 0. */
    public static String mean(Metric metric, double mean) {
        return (figure(metric, mean, List.of(0.0)) + " " + metric.unit().suffix()).strip();
    }

    /** A cell's measurement with its unit, and with enough digits to see whether it meets the cell's limits. */
    public static String withUnitOf(CellRecord cell, Metric metric) {
        return cell.metric(metric) == null
                ? NOTHING
                : (figureOf(cell, metric) + " " + metric.unit().suffix()).strip();
    }

    /** A metric with its unit: {@code median stable latency in ms}. */
    public static String nameWithUnit(Metric metric) {
        String unit = metric == Metric.THROUGHPUT
                ? "operations per second"
                : metric.unit().suffix();
        return unit.isEmpty() ? metric.words() : metric.words() + " in " + unit;
    }

    /** {@code 0.068 ×}, {@code 1.07 ×}, {@code 3.3 ×}. Just above 1, it takes a third digit to show a few percent. */
    public static String factor(double ratio) {
        int digits = ratio >= 1 && ratio < 2 ? 3 : 2;
        return UnitFormat.exact(new BigDecimal(ratio, new MathContext(digits))) + " ×";
    }

    /** A share in percent: {@code 7 %}, {@code 0.2 %}. */
    public static String percent(double share) {
        return Rounding.percent(share) + " %";
    }

    /** {@code 0.8 s}, {@code 41 s}, {@code 3 min 20 s}, {@code 2 h 5 min}. */
    public static String duration(Duration duration) {
        long seconds = duration.toSeconds();
        if (seconds < 60) {
            return (seconds < 10 ? UnitFormat.threeDigits(duration.toMillis() / 100 / 10.0) : "" + seconds) + " s";
        }
        return seconds < 3600
                ? seconds / 60 + " min " + seconds % 60 + " s"
                : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
    }
}
