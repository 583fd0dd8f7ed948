package dev.glomers.runner.report.effects;

import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.Interval;
import java.util.Optional;

/**
 * How a metric differs between two values of a condition. Both measurements are means over the same settings of the
 * other conditions.
 *
 * @param settings the number of these settings
 * @param offset what was added to all measurements before taking logarithms; 0 unless one of the measurements is 0
 * @param estimate the difference of the logarithms, or of the measurements if the change is additive, with its error;
 *     empty if too few seeds leave the noise unknown
 * @param isAdditive whether the means are arithmetic, and not geometric. The offset then only scales the {@link #size}
 */
public record Change(
        double before, double after, int settings, double offset, Optional<Estimate> estimate, boolean isAdditive) {
    /** The measurement after as a multiple of the measurement before. Not finite if the measurement before is 0. */
    public double ratio() {
        return after / before;
    }

    public boolean isRise() {
        return after > before;
    }

    public boolean hasRatio() {
        return before > 0 && after > 0 && !isAdditive;
    }

    /** Orders changes of different metrics. Doubling and halving have the same size. */
    public double size() {
        return Math.abs(StrictMath.log(hasRatio() ? ratio() : (after + offset) / (before + offset)));
    }

    /** The 95 % confidence interval of the {@link #ratio}; empty if the noise is unknown, or there is no ratio. */
    public Optional<Interval> ratioInterval() {
        return estimate.filter(any -> hasRatio()).map(known -> {
            double factor = StrictMath.exp(known.margin());
            double low = Math.max(0, (after + offset) / factor - offset);
            return new Interval(low / before, ((after + offset) * factor - offset) / before);
        });
    }

    /** Whether the noise is known, and the p-value is at most this one. */
    boolean isSignificant(double cutoff) {
        return estimate.isPresent() && estimate.get().pValue() <= cutoff;
    }
}
