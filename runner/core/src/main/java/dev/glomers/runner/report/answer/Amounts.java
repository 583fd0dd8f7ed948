package dev.glomers.runner.report.answer;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Factorial;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.support.statistics.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/** The figures of findings, as a person would say them. */
public final class Amounts {
    private Amounts() {}

    /** {@code 1,630 ms}, {@code 94.6 %}. */
    public static String of(Metric metric, double value) {
        return metric.unit() == Metric.Unit.FRACTION ? percent(value, List.of()) : Numbers.mean(metric, value);
    }

    /** With enough digits to see on which side of each limit the share is. */
    static String percent(double share, List<Double> limits) {
        return UnitFormat.exact(Rounding.share(share, 3, limits).movePointRight(2)) + " %";
    }

    /** {@code 47 to 2,000 ms}. */
    static String range(Metric metric, double from, double to) {
        String first =
                metric.unit() == Metric.Unit.FRACTION ? of(metric, from) : Numbers.figure(metric, from, List.of(0.0));
        return first + " to " + of(metric, to);
    }

    /** {@code from 47 to 2,000 ms}. */
    static String fromTo(MetricChange effect) {
        return "from " + range(effect.metric(), effect.before(), effect.after());
    }

    /** A factor says nothing about a share, or about a latency that was next to nothing. */
    static boolean hasFactor(MetricChange effect) {
        Metric metric = effect.metric();
        return effect.hasRatio()
                && metric.unit() != Metric.Unit.FRACTION
                && Math.min(effect.before(), effect.after()) >= ChangeRule.resolution(metric);
    }

    /** {@code 3.7 times}. */
    static String times(double ratio) {
        return twoDigits(ratio) + " times";
    }

    /** {@code 42 times}, or {@code by 30 %} for less than twice as much. The effect must have a factor. */
    static String factor(MetricChange effect) {
        return effect.ratio() >= 2 ? times(effect.ratio()) : "by " + Numbers.percent(Math.abs(effect.share()));
    }

    static String twoDigits(double value) {
        return UnitFormat.grouped(new BigDecimal(value, new MathContext(2)));
    }

    /** {@code the ratio is 7.8 (95 % interval: 6.6 to 9.1)}. The effect must have an interval. */
    static String withInterval(MetricChange effect) {
        if (hasFactor(effect)) {
            Interval ratio = effect.ratioInterval().orElseThrow();
            return effect.ratio() >= 2
                    ? "the ratio is " + twoDigits(effect.ratio())
                            + interval(twoDigits(ratio.low()), twoDigits(ratio.high()))
                    : difference(effect.share(), new Interval(ratio.low() - 1, ratio.high() - 1), 100, " %");
        }
        Metric.Unit unit = effect.metric().unit();
        double change = effect.after() - effect.before();
        return unit == Metric.Unit.FRACTION
                ? difference(change, effect.interval().orElseThrow(), 100, " percentage points")
                : difference(change, effect.interval().orElseThrow(), 1, (" " + unit.suffix()).stripTrailing());
    }

    private static String difference(double value, Interval interval, int scale, String unit) {
        return "the difference is " + signed(scale * value) + unit
                + interval(signed(scale * interval.low()), signed(scale * interval.high()));
    }

    private static String interval(String low, String high) {
        return " (" + Numbers.percent(1 - Factorial.ERROR_RATE) + " interval: " + low + " to " + high + ")";
    }

    static String capitalized(String words) {
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }

    private static String signed(double value) {
        return (value < 0 ? "−" : value > 0 ? "+" : "") + twoDigits(Math.abs(value));
    }
}
