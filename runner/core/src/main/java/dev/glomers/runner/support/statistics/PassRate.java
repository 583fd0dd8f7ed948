package dev.glomers.runner.support.statistics;

import java.util.Locale;
import org.apache.commons.statistics.distribution.HypergeometricDistribution;
import org.apache.commons.statistics.interval.BinomialConfidenceInterval;

/** How many of several tries passed. */
public record PassRate(int passes, int total) {
    private static final double ERROR_RATE = 0.05;
    private static final int MAX_DIGITS = 4;
    private static final String NOTHING = "–";

    public PassRate {
        if (passes < 0 || passes > total) {
            throw new IllegalArgumentException("expected 0 to " + total + " passes, found " + passes);
        }
    }

    public boolean isEmpty() {
        return total == 0;
    }

    public boolean hasFailures() {
        return passes < total;
    }

    public boolean isPerfect() {
        return !isEmpty() && !hasFailures();
    }

    /** NaN without a try. */
    public double fraction() {
        return (double) passes / total;
    }

    /**
     * The 95 % confidence interval: Wilson's score interval (E. B. Wilson, <em>Probable inference, the law of
     * succession, and statistical inference</em>, JASA 22, 1927), which also works for few tries and for rates near 0
     * and 1.
     */
    public Interval interval() {
        if (isEmpty()) {
            return new Interval(0, 1);
        }
        var wilson = BinomialConfidenceInterval.WILSON_SCORE.fromErrorRate(total, passes, ERROR_RATE);
        // Rounding errors near 0 and 1 would be visible.
        return new Interval(passes == 0 ? 0 : wilson.getLowerBound(), hasFailures() ? wilson.getUpperBound() : 1);
    }

    /**
     * The 95 % confidence interval of the other rate minus this one (R. G. Newcombe, <em>Interval estimation for the
     * difference between independent proportions</em>, Statistics in Medicine 17, 1998, method 10).
     */
    public Interval riseTo(PassRate other) {
        if (isEmpty() || other.isEmpty()) {
            return new Interval(-1, 1);
        }
        Interval here = interval();
        Interval there = other.interval();
        double rise = other.fraction() - fraction();
        double down = Math.hypot(other.fraction() - there.low(), here.high() - fraction());
        double up = Math.hypot(there.high() - other.fraction(), fraction() - here.low());
        return new Interval(rise - down, rise + up);
    }

    /** The probability that chance alone makes two rates differ this much, in either direction (Fisher's exact test). */
    public double pValue(PassRate other) {
        if (isEmpty() || other.isEmpty()) {
            return 1;
        }
        var passesHere = HypergeometricDistribution.of(total + other.total, passes + other.passes, total);
        double tail = Math.min(passesHere.cumulativeProbability(passes), passesHere.survivalProbability(passes - 1));
        return Math.min(1, 2 * tail);
    }

    /** {@code 83 % (44–97)}; a dash without a try. */
    public String percentWithInterval() {
        return isEmpty() ? NOTHING : ratePercent() + " (" + intervalPercent() + ")";
    }

    public String ratePercent() {
        return isEmpty() ? NOTHING : percent(fraction()) + " %";
    }

    /** {@code 44–97}, in percent. */
    public String intervalPercent() {
        return percent(interval().low()) + "–" + percent(interval().high());
    }

    public String ofTotal() {
        return passes + "/" + total;
    }

    /** {@code 5/6, 83 % (44–97)}. */
    @Override
    public String toString() {
        return isEmpty() ? ofTotal() : ofTotal() + ", " + percentWithInterval();
    }

    /** With enough digits to distinguish 99.9 % from 100 %, and 0.1 % from 0 %. */
    private static String percent(double fraction) {
        for (int digits = 0; true; digits++) {
            String shown = String.format(Locale.ROOT, "%." + digits + "f", 100 * fraction);
            boolean looksWhole = Double.parseDouble(shown) % 100 == 0;
            if (!looksWhole || fraction <= 0 || fraction >= 1 || digits == MAX_DIGITS) {
                return shown;
            }
        }
    }
}
