package dev.glomers.checkers.text;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognizes integers that lost their last digits, because a program kept them as floating-point numbers. */
public final class RoundedNumbers {
    private static final BigDecimal LARGEST_EXACT = BigDecimal.valueOf(1L << 53);
    /** As many identify each floating-point number. */
    private static final int MAX_DIGITS = 17;
    /** A few others may happen to look rounded, or not to. */
    private static final double MIN_SHARE = 0.9;

    private RoundedNumbers() {}

    /**
     * Advice about duplicate ids that look rounded; empty for others. Rounding is only a possible cause, since the ids may
     * have been equal before they lost any digit.
     */
    public static Optional<String> hint(Collection<? extends @Nullable Object> ids) {
        long rounded = ids.stream().filter(RoundedNumbers::isRounded).count();
        return rounded == 0 || rounded < MIN_SHARE * ids.size()
                ? Optional.empty()
                : Optional.of(
                        "check that the ids differ before they are sent. If they do, rounding may have made them equal, so send"
                                + " them as strings: JavaScript, jq and Go's map[string]any keep only 53 bits of a number");
    }

    private static boolean isRounded(@Nullable Object id) {
        if (!(id instanceof Number) || id instanceof Double) {
            return false;
        }
        BigDecimal number = new BigDecimal(id.toString());
        int digits = number.stripTrailingZeros().precision();
        // Some languages print all digits of the rounded number, others only those that identify it, and then zeros.
        return number.compareTo(LARGEST_EXACT) > 0
                && (number.compareTo(new BigDecimal(number.doubleValue())) == 0
                        || digits <= MAX_DIGITS && digits < number.precision());
    }
}
