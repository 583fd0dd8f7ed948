package dev.glomers.runner.report.compare;

import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.Interval;
import java.util.List;

/** Formats the numbers of a comparison. */
final class ChangeText {
    private ChangeText() {}

    /** {@code median operation latency (ms)}. */
    static String title(Metric metric) {
        String unit = metric.unit().suffix();
        return metric.words() + (unit.isEmpty() ? "" : " (" + unit + ")");
    }

    /** Without the unit. A mean count of 0.3 does not show as 0. */
    static String mean(Metric metric, double mean) {
        return Numbers.figure(metric, mean, List.of(0.0));
    }

    static String withUnit(Metric metric, double mean) {
        return (mean(metric, mean) + " " + metric.unit().suffix()).strip();
    }

    /** {@code +25 %}, {@code −44 %}, {@code from 0}. */
    static String change(double share) {
        return Double.isInfinite(share) ? "from 0" : signed(percent(share)) + " %";
    }

    /** {@code 25 %}, without a sign. */
    static String size(double share) {
        return UnitFormat.threeDigits(Math.abs(percent(share))) + " %";
    }

    /**
     * The interval of a difference as shares of the base, {@code −8 to +12.5 %}, or as it is if the base is 0.
     *
     * @param canBeNegative whether the metric can fall by more than all of it
     */
    static String interval(Interval difference, double base, boolean canBeNegative) {
        if (base == 0) {
            return signed(difference.low()) + " to " + signed(difference.high());
        }
        double low = difference.low() / Math.abs(base);
        double high = difference.high() / Math.abs(base);
        return signed(percent(canBeNegative ? low : Math.max(-1, low))) + " to " + signed(percent(high)) + " %";
    }

    /** Rounded to one decimal, unless that gives 0. */
    private static double percent(double share) {
        double percent = 100 * share;
        double rounded = Math.rint(percent * 10) / 10;
        return rounded == 0 ? percent : rounded;
    }

    private static String signed(double measurement) {
        String digits = UnitFormat.threeDigits(Math.abs(measurement));
        return digits.equals("0") ? "0" : (measurement < 0 ? "−" : "+") + digits;
    }
}
