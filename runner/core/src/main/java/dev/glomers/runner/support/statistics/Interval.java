package dev.glomers.runner.support.statistics;

/** Includes both ends. */
public record Interval(double low, double high) {
    public boolean isAboveZero() {
        return low > 0;
    }

    public boolean isBelowZero() {
        return high < 0;
    }
}
