package dev.glomers.runner.report.answer;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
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

    /** {@code 47 to 2,000 ms}, or one figure if the two look alike. */
    static String range(Metric metric, double from, double to) {
        return of(metric, from).equals(of(metric, to)) ? of(metric, to) : pair(metric, from, " to ", to);
    }

    /** Two figures that share their unit: {@code 77 against 147 ms}. */
    static String pair(Metric metric, double first, String between, double second) {
        boolean isShare = metric.unit() == Metric.Unit.FRACTION;
        return (isShare ? of(metric, first) : Numbers.figure(metric, first, List.of(0.0)))
                + between
                + of(metric, second);
    }

    /** {@code fewest messages per operation}, {@code highest throughput}. */
    static String best(Metric metric) {
        if (metric.isPlural()) {
            return (metric.lessIsBetter() ? "fewest " : "most ") + metric.words();
        }
        return (metric.lessIsBetter() ? "lowest " : "highest ") + metric.words();
    }

    static String repeats(int count) {
        return count == 1 ? "one repeat" : count + " repeats";
    }

    /** {@code both}, {@code all 3}. */
    static String all(long count) {
        return count == 2 ? "both" : "all " + UnitFormat.count(count);
    }

    /** {@code from 47 to 2,000 ms}. */
    static String fromTo(MetricChange effect) {
        return "from " + pair(effect.metric(), effect.before(), " to ", effect.after());
    }

    /** A factor says nothing about a share, or about a latency that was next to nothing. */
    static boolean hasFactor(MetricChange effect) {
        Metric metric = effect.metric();
        return effect.hasRatio()
                && metric.unit() != Metric.Unit.FRACTION
                && Math.min(effect.before(), effect.after()) >= ChangeRule.resolution(metric);
    }

    /** {@code 42 times as high}, or {@code 30 % higher} for less than twice as much. The effect must have a factor. */
    static String factor(MetricChange effect) {
        boolean isPlural = effect.metric().isPlural();
        if (effect.ratio() >= 2) {
            String ratio = twoDigits(effect.ratio());
            return (ratio.equals("2") ? "twice" : ratio + " times") + (isPlural ? " as many" : " as high");
        }
        String more = isPlural ? " more" : " higher";
        String less = isPlural ? " fewer" : " lower";
        return Numbers.percent(Math.abs(effect.share())) + (effect.isRise() ? more : less);
    }

    static String twoDigits(double value) {
        return UnitFormat.grouped(new BigDecimal(value, new MathContext(2)));
    }

    /** {@code the ratio of the means is 7.9 (95 % interval: 6.6 to 9.1)}. The effect must have an interval. */
    static String withInterval(MetricChange effect) {
        if (hasFactor(effect)) {
            Interval ratio = effect.ratioInterval().orElseThrow();
            return effect.ratio() >= 2
                    ? "the ratio of the means is " + withInterval(effect.ratio(), ratio, 1, "", "")
                    : difference(effect.share(), new Interval(ratio.low() - 1, ratio.high() - 1), 100, " %");
        }
        Metric.Unit unit = effect.metric().unit();
        double difference = effect.after() - effect.before();
        Interval interval = effect.interval().orElseThrow();
        return unit == Metric.Unit.FRACTION
                ? difference(difference, interval, 100, " percentage points")
                : difference(difference, interval, 1, (" " + unit.suffix()).stripTrailing());
    }

    private static String difference(double value, Interval interval, int scale, String unit) {
        return "the means differ by " + withInterval(value, interval, scale, "+", unit);
    }

    private static String withInterval(double value, Interval interval, int scale, String plus, String unit) {
        return "%s%s (%s: %s)"
                .formatted(signed(scale * value, 2, plus), unit, ChangeRule.INTERVAL_NAME, ends(interval, scale, plus));
    }

    /** With two digits, or with three if the ends would look alike. */
    private static String ends(Interval interval, int scale, String plus) {
        double low = scale * interval.low();
        double high = scale * interval.high();
        int digits = twoDigits(low).equals(twoDigits(high)) ? 3 : 2;
        return signed(low, digits, plus) + " to " + signed(high, digits, plus);
    }

    static String capitalized(String words) {
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }

    private static String signed(double value, int digits, String plus) {
        return (value < 0 ? "−" : value > 0 ? plus : "")
                + UnitFormat.grouped(new BigDecimal(Math.abs(value), new MathContext(digits)));
    }
}
