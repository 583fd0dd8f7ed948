package dev.glomers.bench.sim;

import dev.glomers.checkers.text.UnitFormat;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** Formats durations for messages. */
public final class Seconds {
    private static final long HUNDREDTH_NANOS = 10_000_000;

    private Seconds() {}

    /**
     * Formats a duration in seconds, with two decimals below 10 s and one above: {@code 5 s}, {@code 1.25 s},
     * {@code 12.3 s}.
     */
    public static String shown(long nanos) {
        BigDecimal seconds = BigDecimal.valueOf(nanos, 9);
        int digits = seconds.compareTo(BigDecimal.TEN) < 0 ? 2 : 1;
        return seconds.setScale(digits, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString() + " s";
    }

    /** Like {@link #shown}, but in milliseconds where that would round a short time to {@code 0 s}. */
    public static String gap(long nanos) {
        return nanos < HUNDREDTH_NANOS ? UnitFormat.millis(nanos) : shown(nanos);
    }

    /** A time of the history, as explanations show it: {@code 2.30 s}. */
    public static String hundredths(long nanos) {
        return BigDecimal.valueOf(nanos, 9).setScale(2, RoundingMode.HALF_UP) + " s";
    }
}
