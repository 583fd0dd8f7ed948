package dev.glomers.bench.support;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * An immutable source of randomness: the same seed always gives the same draws, and {@link #next} gives the next seed.
 * Forks by purpose are independent, so that a new draw in one place does not change another.
 *
 * <p>This is SplitMix64, by Steele, Lea and Flood, <em>Fast splittable pseudorandom number generators</em> (OOPSLA
 * 2014).
 */
public record Seed(long value) {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    /** An independent seed, always the same for the same purpose. */
    public Seed fork(String purpose) {
        long hash = value;
        for (int i = 0; i < purpose.length(); i++) {
            hash = mix(hash + GOLDEN_GAMMA * (purpose.charAt(i) + 1L));
        }
        return new Seed(mix(hash ^ GOLDEN_GAMMA));
    }

    public Seed next() {
        return new Seed(value + GOLDEN_GAMMA);
    }

    /** A uniform draw from 0 (inclusive) to the bound (exclusive). */
    public int below(int bound) {
        return (int) below((long) bound);
    }

    /** A uniform draw from 0 (inclusive) to the bound (exclusive), which must be above zero. */
    public long below(long bound) {
        if (bound <= 0) {
            throw new IllegalArgumentException("expected a bound above zero, found " + bound);
        }
        return stream().nextLong(bound);
    }

    /** The random numbers from this seed on, as a mutable stream. */
    public RandomGenerator stream() {
        return new SplittableRandom(mix(value));
    }

    private static long mix(long z) {
        long y = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        y = (y ^ (y >>> 27)) * 0x94d049bb133111ebL;
        return y ^ (y >>> 31);
    }

    public <T> T oneOf(List<T> choices) {
        return choices.get(below(choices.size()));
    }
}
