package dev.glomers.runner.report.answer;

import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.SettingWords;
import dev.glomers.runner.support.statistics.Estimate;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A form that the means along a numeric axis follow: a constant, plus the slope times the form's function. */
record Curve(Form form, double slope) {
    /** Two means fit every form. */
    private static final int FEWEST_POINTS = 3;

    /** A form fits if no mean leaves it by more than this share of the whole change. */
    private static final double MAX_MISFIT = 0.05;

    /** The square and the inverse claim a proportion, so the constant must be below this share of the largest mean. */
    private static final double MAX_CONSTANT = 0.15;

    /** The simplest comes first. */
    enum Form {
        LINE,
        SQUARE,
        LOGARITHM,
        INVERSE;

        private double apply(double x) {
            return switch (this) {
                case LINE -> x;
                case SQUARE -> x * x;
                case LOGARITHM -> StrictMath.log(x) / StrictMath.log(2);
                case INVERSE -> 1 / x;
            };
        }
    }

    /** The first form that fits by least squares. */
    static Optional<Curve> through(List<Double> xs, List<Double> ys) {
        return Stream.of(Form.values())
                .filter(any -> xs.size() >= FEWEST_POINTS)
                .flatMap(form -> fit(form, xs.stream().map(form::apply).toList(), ys).stream())
                .findFirst();
    }

    /** Whether other means follow the same form. */
    boolean hasFormOf(List<Double> xs, List<Double> ys) {
        return fit(form, xs.stream().map(form::apply).toList(), ys)
                .filter(it -> it.slope * slope > 0)
                .isPresent();
    }

    private static Optional<Curve> fit(Form form, List<Double> xs, List<Double> ys) {
        double meanX = Estimate.mean(xs);
        double meanY = Estimate.mean(ys);
        double slope = IntStream.range(0, xs.size())
                        .mapToDouble(i -> (xs.get(i) - meanX) * (ys.get(i) - meanY))
                        .sum()
                / xs.stream().mapToDouble(x -> (x - meanX) * (x - meanX)).sum();
        double tolerance = MAX_MISFIT * (Collections.max(ys) - Collections.min(ys));
        // A form that is not defined at 0 gives NaN, and so does not fit.
        boolean fits = IntStream.range(0, xs.size())
                .allMatch(i -> Math.abs(ys.get(i) - meanY - slope * (xs.get(i) - meanX)) <= tolerance);
        boolean isProportional = Math.abs(meanY - slope * meanX) <= MAX_CONSTANT * Collections.max(ys);
        return fits && (isProportional || form == Form.LINE || form == Form.LOGARITHM)
                ? Optional.of(new Curve(form, slope))
                : Optional.empty();
    }

    /** What follows "rises" or "falls": {@code linearly from 6 to 52 (by about 2.3 per node)}. */
    String words(Dimension axis, MetricChange effect) {
        String ends = Amounts.fromTo(effect);
        String step = " (by about "
                + Amounts.of(effect.metric(), new BigDecimal(Math.abs(slope), new MathContext(2)).doubleValue());
        return switch (form) {
            case LINE ->
                "linearly " + ends
                        + SettingWords.step(axis.name())
                                .map(each -> step + " per " + each + ")")
                                .orElse("");
            case SQUARE -> "quadratically " + ends;
            case LOGARITHM -> ends + step + " with each doubling)";
            case INVERSE -> "in inverse proportion " + ends;
        };
    }
}
