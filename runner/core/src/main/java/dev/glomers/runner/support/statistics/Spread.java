package dev.glomers.runner.support.statistics;

import java.util.Collection;
import java.util.Optional;
import org.apache.commons.statistics.descriptive.Quantile;

/**
 * Summarizes repeated measurements. The quartiles are interpolated like in R and NumPy (type 7 of Hyndman and Fan,
 * 1996).
 */
public record Spread(int count, double min, double q1, double median, double q3, double max) {
    private static final Quantile QUANTILE = Quantile.withDefaults().with(Quantile.EstimationMethod.HF7);

    public static Optional<Spread> of(Collection<Double> measurements) {
        if (measurements.isEmpty()) {
            return Optional.empty();
        }
        double[] values = measurements.stream().mapToDouble(Double::doubleValue).toArray();
        double[] five = QUANTILE.evaluate(values, 0, 0.25, 0.5, 0.75, 1);
        return Optional.of(new Spread(values.length, five[0], five[1], five[2], five[3], five[4]));
    }
}
