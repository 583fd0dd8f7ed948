package dev.glomers.checkers.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * Rounds numbers for people without changing what they say. A rounded number never reaches or crosses a boundary that
 * the exact number does not reach or cross: it gets more decimals instead. So 2,999 of 3,000 are {@code 0.9997}, not
 * {@code 1.000}.
 */
public final class Rounding {
    private Rounding() {}

    /**
     * Rounds a finite value to at least this many decimals. The result is on the same side of each boundary as the
     * value.
     */
    public static BigDecimal within(double value, int decimals, List<Double> boundaries) {
        return within(BigDecimal.valueOf(value), decimals, boundaries);
    }

    /** The same for a share, which also has the boundaries 0 and 1. */
    public static BigDecimal share(double share, int decimals, List<Double> boundaries) {
        List<Double> all = new ArrayList<>(boundaries);
        all.addAll(List.of(0.0, 1.0));
        return within(share, decimals, all);
    }

    /** A share in percent, without the unit: {@code 83}, {@code 99.97}, {@code 0.2}. */
    public static String percent(double share) {
        return UnitFormat.exact(within(BigDecimal.valueOf(share).movePointRight(2), 0, List.of(0.0, 100.0)));
    }

    private static BigDecimal within(BigDecimal exact, int decimals, List<Double> boundaries) {
        // The loop ends at the latest when no digit is left to round away.
        for (int scale = decimals; true; scale++) {
            BigDecimal rounded = exact.setScale(scale, RoundingMode.HALF_UP);
            if (isFaithful(rounded, exact, boundaries)) {
                return rounded;
            }
        }
    }

    /** Whether the rounded number is on the same side of each boundary as the exact one. */
    public static boolean isFaithful(BigDecimal rounded, BigDecimal exact, List<Double> boundaries) {
        return boundaries.stream()
                .map(BigDecimal::valueOf)
                .allMatch(boundary -> rounded.compareTo(boundary) == exact.compareTo(boundary));
    }
}
