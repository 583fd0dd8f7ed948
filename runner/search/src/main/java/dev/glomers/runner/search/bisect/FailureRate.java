package dev.glomers.runner.search.bisect;

/**
 * How many of several tests of a bad commit failed. So many tests of another commit must pass before it counts as good.
 */
public record FailureRate(int failed, int tests) {
    /**
     * The probability that another commit with the same bug passes this many tests. The true rate is unknown, so this
     * is the mean over all rates, each as likely as these tests make it (Laplace's rule of succession).
     */
    public double missedBy(int passes) {
        double chance = 1;
        for (int i = 0; i < passes; i++) {
            chance *= (tests - failed + 1.0 + i) / (tests + 2.0 + i);
        }
        return chance;
    }

    /** How many tests make that probability small enough, but at most {@code max}. */
    public int testsFor(double risk, int max) {
        int tests = 1;
        while (tests < max && missedBy(tests) > risk) {
            tests++;
        }
        return tests;
    }
}
