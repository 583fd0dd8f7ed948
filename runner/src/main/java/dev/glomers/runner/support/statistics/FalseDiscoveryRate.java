package dev.glomers.runner.support.statistics;

import java.util.List;

/** The procedure of Benjamini and Hochberg, which keeps many tests from producing findings by chance. */
public final class FalseDiscoveryRate {
    private FalseDiscoveryRate() {}

    /**
     * The largest p-value that counts as a finding among these estimates; 0 if none does.
     *
     * @param rate the expected share of findings that are false. If there is nothing to find, this is the chance of any
     *     finding
     */
    public static double cutoff(List<Estimate> estimates, double rate) {
        List<Double> sorted = estimates.stream()
                .filter(estimate -> !estimate.isExactlyZero())
                .map(Estimate::pValue)
                .sorted()
                .toList();
        for (int rank = sorted.size(); rank > 0; rank--) {
            if (sorted.get(rank - 1) <= rate * rank / sorted.size()) {
                return sorted.get(rank - 1);
            }
        }
        return 0;
    }
}
