package dev.glomers.runner.support.statistics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;

/**
 * Estimates a weighted sum of the means of samples, or of their logarithms. The error follows from how far the sum moves
 * when all values of one seed are left out (B. Efron and R. Tibshirani, <em>An Introduction to the Bootstrap</em>, 1993,
 * chapter 11). For the difference of two means, this is the paired t-test if the samples have the same seeds, and
 * Welch's if they share none.
 */
public final class Jackknife {
    private Jackknife() {}

    /** @param bySeed at least two values. Those of one seed may be correlated across samples */
    public record Term(double weight, SortedMap<String, Double> bySeed) {}

    /** @param scale is applied to each mean */
    public static Estimate of(List<Term> terms, DoubleUnaryOperator scale) {
        double value = 0;
        double variance = 0;
        double uncertaintyOfVariance = 0;
        for (List<Term> dependent : bySharedSeeds(terms)) {
            SortedMap<String, Double> influences = new TreeMap<>();
            int fewestSeeds = Integer.MAX_VALUE;
            for (Term term : dependent) {
                value += term.weight()
                        * scale.applyAsDouble(Estimate.mean(term.bySeed().values()));
                influences(term, scale).forEach((seed, influence) -> influences.merge(seed, influence, Double::sum));
                fewestSeeds = Math.min(fewestSeeds, term.bySeed().size());
            }
            double share =
                    influences.values().stream().mapToDouble(it -> it * it).sum();
            variance += share;
            uncertaintyOfVariance += share * share / (fewestSeeds - 1);
        }
        // The Welch-Satterthwaite equation.
        double degreesOfFreedom = uncertaintyOfVariance == 0 ? 1 : variance * variance / uncertaintyOfVariance;
        return new Estimate(value, Math.sqrt(variance), degreesOfFreedom);
    }

    /** How far the term moves without each seed, scaled so that the squares add up to its variance. */
    private static SortedMap<String, Double> influences(Term term, DoubleUnaryOperator scale) {
        int size = term.bySeed().size();
        double sum = size * Estimate.mean(term.bySeed().values());
        SortedMap<String, Double> without = new TreeMap<>(term.bySeed());
        without.replaceAll((seed, value) -> scale.applyAsDouble((sum - value) / (size - 1)));
        double centre = Estimate.mean(without.values());
        without.replaceAll((seed, mean) -> term.weight() * (mean - centre) * Math.sqrt((size - 1.0) / size));
        return without;
    }

    /** Divides the terms into groups that have no seed in common, and so are independent. */
    private static List<List<Term>> bySharedSeeds(List<Term> terms) {
        List<List<Term>> groups = new ArrayList<>();
        for (Term term : terms) {
            List<Term> joined = new ArrayList<>(List.of(term));
            for (int i = groups.size() - 1; i >= 0; i--) {
                if (groups.get(i).stream().anyMatch(other -> shareSeed(term, other))) {
                    joined.addAll(groups.remove(i));
                }
            }
            groups.add(joined);
        }
        return groups;
    }

    private static boolean shareSeed(Term first, Term second) {
        return !Collections.disjoint(first.bySeed().keySet(), second.bySeed().keySet());
    }
}
