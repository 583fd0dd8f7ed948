package dev.glomers.runner.experiment;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.runner.archive.Metric;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A limit for a metric: {@code < 30}, {@code <= 1.5 s}, {@code 0}. The bound is in the metric's own unit. */
public record Limit(Comparison comparison, double bound, String text) {
    private static final Pattern FORM =
            Pattern.compile("(<=|>=|<|>|=|)\\s*([0-9]{1,15}(?:\\.[0-9]{1,9})?)\\s*(us|ms|s|%|)");

    public enum Comparison {
        LESS,
        AT_MOST,
        EQUAL,
        AT_LEAST,
        MORE
    }

    private static final Map<String, Comparison> SIGNS =
            Map.of("<", Comparison.LESS, "<=", Comparison.AT_MOST, ">=", Comparison.AT_LEAST, ">", Comparison.MORE);
    /** The suffixes that a metric's measurements can have, with what they mean in its own unit. */
    private static final Map<Metric.Unit, Map<String, Double>> SCALES = Map.of(
            Metric.Unit.MILLIS, Map.of("us", 0.001, "ms", 1.0, "s", 1000.0),
            Metric.Unit.FRACTION, Map.of("", 1.0, "%", 0.01));

    /** Reads a limit for a metric. A latency needs its unit. A fraction can have {@code %}, and others have no unit. */
    public static Optional<Limit> parse(String text, Metric metric) {
        Matcher form = FORM.matcher(text.strip());
        Double scale = form.matches()
                ? SCALES.getOrDefault(metric.unit(), Map.of("", 1.0)).get(form.group(3))
                : null;
        return scale == null
                ? Optional.empty()
                : Optional.of(new Limit(
                        SIGNS.getOrDefault(form.group(1), Comparison.EQUAL),
                        // In binary arithmetic, 99.9 % would be slightly more than 0.999.
                        new BigDecimal(form.group(2))
                                .multiply(BigDecimal.valueOf(scale))
                                .doubleValue(),
                        text.strip()));
    }

    /** Reads a measurement of a metric: a limit without a comparison. */
    static Optional<Double> figure(String text, Metric metric) {
        boolean isCompared = text.strip().matches("[<>=].*");
        return isCompared ? Optional.empty() : parse(text, metric).map(Limit::bound);
    }

    public static String example(Metric metric) {
        return switch (metric.unit()) {
            case MILLIS -> "a limit with a unit such as \"< 400 ms\" or \"<= 1.5 s\"";
            case FRACTION -> "a limit such as \">= 0.99\" or \">= 99 %\"";
            case COUNT -> "a limit such as \"= 0\" or \"> 1000\"";
            case RATIO -> "a limit such as \"< 30\"";
        };
    }

    public boolean isMetBy(double measurement) {
        return switch (comparison) {
            case LESS -> measurement < bound;
            case AT_MOST -> measurement <= bound;
            case EQUAL -> measurement == bound;
            case AT_LEAST -> measurement >= bound;
            case MORE -> measurement > bound;
        };
    }

    /** A value of the metric for people: {@code 412 ms}, {@code 1.92}, {@code 3}. */
    public static String show(Metric metric, double measurement) {
        return show(metric, measurement, List.of());
    }

    /** The same with enough digits to see whether the value meets this limit. */
    public String showBeside(Metric metric, double measurement) {
        return show(metric, measurement, List.of(bound));
    }

    private static String show(Metric metric, double measurement, List<Double> bounds) {
        if (!Double.isFinite(measurement)) {
            return String.valueOf(measurement);
        }
        boolean isWhole = measurement == Math.rint(measurement);
        BigDecimal rounded = metric.unit() == Metric.Unit.FRACTION
                ? Rounding.share(measurement, isWhole ? 0 : 4, bounds)
                : Rounding.within(measurement, isWhole ? 0 : 2, bounds);
        String number = rounded.toPlainString();
        String suffix = metric.unit().suffix();
        return suffix.isEmpty() ? number : number + " " + suffix;
    }
}
