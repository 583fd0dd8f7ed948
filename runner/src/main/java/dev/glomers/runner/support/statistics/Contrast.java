package dev.glomers.runner.support.statistics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Estimates a weighted sum of the means of samples, such as the difference of two means. */
public final class Contrast {
    private Contrast() {}

    /** @param stratum samples of the same stratum are assumed to have the same variance */
    public record Term(double weight, String stratum, List<Double> sample) {}

    /**
     * For independent samples. Pools the variance within each stratum, and combines the strata with the
     * Welch-Satterthwaite equation. With two strata of one sample each, this is Welch's t-test.
     *
     * @return empty if a stratum has no sample with two values, because its variance is then unknown
     */
    public static Optional<Estimate> of(List<Term> terms) {
        Map<String, List<Term>> strata = new LinkedHashMap<>();
        terms.forEach(term ->
                strata.computeIfAbsent(term.stratum(), any -> new ArrayList<>()).add(term));
        double value = 0;
        double variance = 0;
        double uncertaintyOfVariance = 0;
        for (List<Term> stratum : strata.values()) {
            double squares = 0;
            double weights = 0;
            int degreesOfFreedom = 0;
            for (Term term : stratum) {
                value += term.weight() * Estimate.mean(term.sample());
                squares += Estimate.sumOfSquares(term.sample());
                weights += term.weight() * term.weight() / term.sample().size();
                degreesOfFreedom += term.sample().size() - 1;
            }
            if (degreesOfFreedom == 0) {
                return Optional.empty();
            }
            double share = weights * squares / degreesOfFreedom;
            variance += share;
            uncertaintyOfVariance += share * share / degreesOfFreedom;
        }
        double degreesOfFreedom = uncertaintyOfVariance == 0 ? 1 : variance * variance / uncertaintyOfVariance;
        return Optional.of(new Estimate(value, Math.sqrt(variance), degreesOfFreedom));
    }

    /** @param sample its values by block. Values of the same block may be correlated across samples */
    public record BlockedTerm(double weight, SortedMap<String, Double> sample) {}

    /**
     * Sums the weighted residuals of each block, and estimates the variance from these sums. If every sample has every
     * block, this is the paired t-test. Otherwise, it still uses all values.
     *
     * @return empty if a sample has only one value, because its variance is then unknown
     */
    public static Optional<Estimate> ofBlocks(List<BlockedTerm> terms) {
        SortedMap<String, Double> residuals = new TreeMap<>();
        double value = 0;
        double inverseSizes = 0;
        for (BlockedTerm term : terms) {
            int size = term.sample().size();
            if (size < 2) {
                return Optional.empty();
            }
            double mean = Estimate.mean(List.copyOf(term.sample().values()));
            double scale = term.weight() / Math.sqrt(size * (size - 1.0));
            term.sample().forEach((block, each) -> residuals.merge(block, scale * (each - mean), Double::sum));
            value += term.weight() * mean;
            inverseSizes += 1.0 / size;
        }
        double variance = residuals.values().stream().mapToDouble(it -> it * it).sum();
        double typicalSize = terms.size() / inverseSizes;
        return Optional.of(new Estimate(value, Math.sqrt(variance), typicalSize - 1));
    }
}
