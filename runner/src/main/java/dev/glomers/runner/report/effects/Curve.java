package dev.glomers.runner.report.effects;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Contrast;
import dev.glomers.runner.support.statistics.Estimate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A metric at three or more values of a numeric condition, with one nemesis. Each point is the arithmetic mean over the
 * same settings of the other conditions, because a mean of curves with one shape has that shape.
 *
 * @param values the condition's values, in ascending order
 * @param settings for each setting of the other conditions, the measurements at each value
 */
public record Curve(
        Metric metric, Condition condition, String nemesis, List<String> values, List<List<List<Double>>> settings) {
    public static final int MIN_VALUES = 3;

    /** A constant curve stays within this share of its first point, and a rising one exceeds it. */
    private static final double MAX_CONSTANT_SHARE = 0.1;

    /** No point is farther from the shape that is named than this share of the whole rise. */
    private static final double MAX_DISTANCE = 0.05;

    /** Each other shape misses a point by this share of the whole rise, beyond the noise. */
    private static final double MIN_DISTANCE_OF_OTHERS = 0.03;

    public enum Shape {
        CONSTANT,
        LOGARITHMIC,
        LINEAR,
        QUADRATIC
    }

    /** A curve for each nemesis, the one without faults first. Empty if the condition has too few numbers. */
    public static List<Curve> of(Variant variant, Metric metric, Condition condition) {
        if (!condition.isNumeric()) {
            return List.of();
        }
        List<CellRecord> cells = new ArrayList<>(variant.measured());
        cells.removeIf(cell -> cell.metric(metric) == null);
        List<Curve> curves = new ArrayList<>();
        CellGroup.by(cells, cell -> Condition.valueOf(cell, TestOption.NEMESIS)).forEach((nemesis, own) -> {
            List<String> values = new ArrayList<>(condition.values());
            values.retainAll(CellGroup.by(own, condition::of).keySet());
            List<List<List<Double>>> settings = bySetting(variant, condition, own).stream()
                    .map(setting -> CellGroup.by(setting, condition::of))
                    .filter(byValue -> byValue.size() == values.size())
                    .map(byValue -> measurements(metric, values, byValue))
                    .toList();
            if (values.size() >= MIN_VALUES && !settings.isEmpty()) {
                int place = nemesis.equals(Condition.NONE) ? 0 : curves.size();
                curves.add(place, new Curve(metric, condition, nemesis, values, settings));
            }
        });
        return curves;
    }

    private static Collection<List<CellRecord>> bySetting(Variant variant, Condition except, List<CellRecord> cells) {
        List<Condition> others = new ArrayList<>(variant.conditions());
        others.remove(except);
        return CellGroup.by(
                        cells,
                        cell -> others.stream().map(other -> other.of(cell)).toList())
                .values();
    }

    private static List<List<Double>> measurements(
            Metric metric, List<String> values, Map<String, List<CellRecord>> byValue) {
        return values.stream()
                .map(value -> new CellGroup(byValue.getOrDefault(value, List.of())).figures(metric))
                .toList();
    }

    public double x(int place) {
        return Double.parseDouble(values.get(place));
    }

    public double y(int place) {
        return Estimate.mean(settings.stream()
                .map(setting -> Estimate.mean(setting.get(place)))
                .toList());
    }

    /** Empty if no shape fits, or if the data cannot tell the shapes apart. Falling curves have no shape. */
    public Optional<Shape> shape() {
        int last = values.size() - 1;
        Optional<Estimate> rise = excess(last, 0);
        // Without repeats, only further points show that a fit is no accident.
        if (rise.isEmpty() && values.size() == MIN_VALUES) {
            return Optional.empty();
        }
        if (IntStream.rangeClosed(1, last).allMatch(place -> isNegligible(distance(place, 0) + margin(place, 0)))) {
            return Optional.of(Shape.CONSTANT);
        }
        double height = y(last) - y(0);
        if (height <= margin(last, 0) || isNegligible(height)) {
            return Optional.empty();
        }
        List<Shape> possible = Stream.of(Shape.LOGARITHMIC, Shape.LINEAR, Shape.QUADRATIC)
                .filter(shape -> isWithin(shape, MIN_DISTANCE_OF_OTHERS * height, true)
                        || isWithin(shape, MAX_DISTANCE * height, false))
                .toList();
        return possible.size() == 1 && isWithin(possible.get(0), MAX_DISTANCE * height, false)
                ? Optional.of(possible.get(0))
                : Optional.empty();
    }

    private boolean isNegligible(double change) {
        return change <= MAX_CONSTANT_SHARE * y(0) || !MeaningfulChange.between(metric, y(0), y(0) + change);
    }

    /** Whether all inner points are this close to the shape that goes through the first and the last point. */
    private boolean isWithin(Shape shape, double limit, boolean allowsForNoise) {
        List<DoubleUnaryOperator> functions = switch (shape) {
            case LOGARITHMIC -> List.of(x(0) > 0 ? StrictMath::log : StrictMath::log1p);
            // Costs often grow with the number of a node's peers, which in a small cluster bends the curve more.
            case QUADRATIC ->
                condition.option() == TestOption.NODE_COUNT
                        ? List.of(x -> x * x, x -> (x - 1) * (x - 1))
                        : List.of(x -> x * x);
            case CONSTANT, LINEAR -> List.of(x -> x);
        };
        return functions.stream().anyMatch(function -> isWithin(function, limit, allowsForNoise));
    }

    private boolean isWithin(DoubleUnaryOperator function, double limit, boolean allowsForNoise) {
        int last = values.size() - 1;
        double start = function.applyAsDouble(x(0));
        return IntStream.range(1, last).allMatch(place -> {
            double share = (function.applyAsDouble(x(place)) - start) / (function.applyAsDouble(x(last)) - start);
            return distance(place, share) <= limit + (allowsForNoise ? margin(place, share) : 0);
        });
    }

    /** How far a point is from the level at this share of the way from the first point to the last. */
    private double distance(int place, double share) {
        return Math.abs(y(place) - (1 - share) * y(0) - share * y(values.size() - 1));
    }

    /** The 95 % margin of that {@link #distance}; 0 if the noise is unknown. */
    private double margin(int place, double share) {
        return excess(place, share).map(Estimate::margin).orElse(0.0);
    }

    private Optional<Estimate> excess(int place, double share) {
        double[] weights = new double[values.size()];
        weights[place] += 1;
        weights[0] -= 1 - share;
        weights[values.size() - 1] -= share;
        List<Contrast.Term> terms = new ArrayList<>();
        for (List<List<Double>> setting : settings) {
            for (int i = 0; i < weights.length; i++) {
                if (weights[i] != 0) {
                    terms.add(new Contrast.Term(weights[i] / settings.size(), values.get(i), setting.get(i)));
                }
            }
        }
        return Contrast.of(terms);
    }
}
