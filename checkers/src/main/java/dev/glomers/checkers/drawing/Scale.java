package dev.glomers.checkers.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Maps values to positions on an axis. This uses StrictMath, since the last digit of Math's results can differ between
 * machines.
 *
 * @param logarithmic whether equal distances mean equal factors
 * @param atMost whether the lowest position also represents lower values, since a logarithmic axis has no zero
 * @param ticks the values that are written at the axis
 */
public record Scale(boolean logarithmic, boolean atMost, double low, double high, List<Double> ticks) {
    private static final double FACTOR_FOR_LOG = 20;
    private static final int TICKS = 6;
    private static final double ROUNDING = 1e-9;

    /**
     * Creates a scale for these values, which must not be negative. It is logarithmic if they span more than a factor
     * of 20. Otherwise it begins at zero, since lengths would mislead without that.
     *
     * @param time whether the values are times; a time of zero only means very short, so it can be at the start of a
     *     logarithmic scale
     */
    public static Scale over(List<Double> values, boolean time) {
        List<Double> positive = values.stream().filter(value -> value > 0).toList();
        double min = positive.stream().min(Double::compare).orElse(1.0);
        double max = positive.stream().max(Double::compare).orElse(0.0);
        boolean haveZeros = positive.size() < values.size();
        boolean logarithmic = max / min >= FACTOR_FOR_LOG && (time || !haveZeros);
        return logarithmic ? logarithmic(min, max, haveZeros) : linear(max);
    }

    /** Creates a scale from zero to exactly this value, such as the length of a test. */
    public static Scale until(double end) {
        double last = end <= 0 ? 1 : end;
        double step = roundUp(last / TICKS);
        return new Scale(false, false, 0, last, multiples(step, (int) (last / step * (1 + ROUNDING))));
    }

    /** Creates a scale from zero to a round number above this value. */
    public static Scale linear(double max) {
        double step = roundUp((max <= 0 ? 1 : max) / TICKS);
        int last = (int) Math.ceil(Math.max(max, step) * 1.04 / step);
        return new Scale(false, false, 0, last * step, multiples(step, last));
    }

    private static List<Double> multiples(double step, int last) {
        return IntStream.rangeClosed(0, last).mapToObj(i -> i * step).toList();
    }

    /** Rounds up to 1, 2 or 5 times a power of ten. */
    public static double roundUp(double value) {
        double power = StrictMath.pow(10, Math.floor(StrictMath.log10(value)));
        for (double factor : new double[] {1, 2, 5}) {
            if (factor * power >= value) {
                return factor * power;
            }
        }
        return 10 * power;
    }

    /**
     * Creates a logarithmic scale between round values near the extremes. If it has many powers of ten, only these are
     * ticks.
     */
    private static Scale logarithmic(double min, double max, boolean haveZeros) {
        List<Double> all = new ArrayList<>();
        int last = (int) Math.ceil(StrictMath.log10(max)) + 1;
        for (int power = (int) Math.floor(StrictMath.log10(min)) - 1; power <= last; power++) {
            for (double factor : new double[] {1, 2, 5}) {
                all.add(factor * StrictMath.pow(10, power));
            }
        }
        double low = all.stream().filter(it -> it <= min / 1.05).reduce(0.0, Math::max);
        double high = all.stream().filter(it -> it >= max * 1.05).findFirst().orElseThrow();
        int step = max / min > 1000 ? 3 : 1;
        List<Double> ticks = new ArrayList<>();
        for (int coordinate = 0; coordinate < all.size(); coordinate += step) {
            if (all.get(coordinate) >= low && all.get(coordinate) <= high) {
                ticks.add(all.get(coordinate));
            }
        }
        if (haveZeros && ticks.get(0) > low) {
            ticks.add(0, low);
        }
        return new Scale(true, haveZeros, low, high, ticks);
    }

    /** The position of a value: 0 at the start of the axis, 1 at its end. */
    public double coordinate(double value) {
        return logarithmic
                ? StrictMath.log(Math.max(value, low) / low) / StrictMath.log(high / low)
                : (value - low) / (high - low);
    }
}
