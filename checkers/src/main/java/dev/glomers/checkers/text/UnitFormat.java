package dev.glomers.checkers.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Formats numbers and units for people. The locale has no influence. */
public final class UnitFormat {
    private static final MathContext THREE_DIGITS = new MathContext(3, RoundingMode.HALF_EVEN);
    private static final int MAX_DECIMALS = 6;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;

    private UnitFormat() {}

    /** Formats a point in time with a precision of 0.1 ms: {@code 12.3456 s}. */
    public static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9).setScale(4, RoundingMode.HALF_UP) + " s";
    }

    /** Formats a duration with three digits: {@code 0.412 ms}, {@code 12.3 ms}, {@code 1,730 ms}. */
    public static String millis(long nanos) {
        return threeDigits(millisOf(nanos)) + " ms";
    }

    public static double millisOf(long nanos) {
        return nanos / NANOS_PER_MILLI;
    }

    public static double secondsOf(long nanos) {
        return nanos / NANOS_PER_SECOND;
    }

    /** Formats at least three significant digits, and the complete integer part: {@code 0.342}, {@code 27,435}. */
    public static String threeDigits(double value) {
        return grouped(roundedToThreeDigits(value));
    }

    /** The number that {@link #threeDigits} shows. */
    public static BigDecimal roundedToThreeDigits(double value) {
        BigDecimal exact = BigDecimal.valueOf(value);
        boolean isLarge = exact.abs().compareTo(BigDecimal.valueOf(100)) >= 0;
        return isLarge ? exact.setScale(0, RoundingMode.HALF_EVEN) : exact.round(THREE_DIGITS);
    }

    /** Formats a number with up to six decimals, in groups of three digits: {@code 27,435.5}. */
    public static String grouped(BigDecimal value) {
        return exact(value.setScale(MAX_DECIMALS, RoundingMode.HALF_EVEN));
    }

    /** The same with all decimals, for a number that is already rounded. */
    public static String exact(BigDecimal value) {
        StringBuilder digits = new StringBuilder(value.stripTrailingZeros().toPlainString());
        int first = value.signum() < 0 ? 2 : 1;
        int point = digits.indexOf(".");
        for (int index = (point < 0 ? digits.length() : point) - 3; index >= first; index -= 3) {
            digits.insert(index, ',');
        }
        return digits.toString();
    }

    /** Formats a count: {@code 12,345}. */
    public static String count(long count) {
        return grouped(BigDecimal.valueOf(count));
    }
}
