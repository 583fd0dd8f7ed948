package dev.glomers.checkers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.workload.RateLimitChecker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

class RateLimitCheckerTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final int SEEDS = 10;
    private static final int LIMIT = 20;

    private static LongPredicate fixedWindows(int limit, long offsetNanos) {
        Map<Long, Integer> counts = new TreeMap<>();
        return nanos -> counts.merge((nanos + offsetNanos) / SECOND, 1, Integer::sum) <= limit;
    }

    private static LongPredicate slidingWindow(int limit) {
        List<Long> accepted = new ArrayList<>();
        return nanos -> {
            accepted.removeIf(earlier -> nanos - earlier >= SECOND);
            return accepted.size() < limit && accepted.add(nanos);
        };
    }

    private static LongPredicate tokenBucket(int limit) {
        long[] fullAtNanos = {0};
        return nanos -> {
            long next = Math.max(fullAtNanos[0], nanos) + SECOND / limit;
            if (next - nanos > SECOND) {
                return false;
            }
            fullAtNanos[0] = next;
            return true;
        };
    }

    /** Sends about 100 requests a second for 12 s. The limiter decides at some time during each. */
    private static Validity judge(LongPredicate limiter, boolean isSliding, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Op> ops = new ArrayList<>();
        for (long nanos = 0; nanos < 12 * SECOND; ) {
            ops.add(new Op(ops.size(), nanos, OpType.INVOKE, 0, "add", 1L, Map.of()));
            nanos += random.nextLong(SECOND / 100);
            OpType end = limiter.test(nanos) ? OpType.OK : OpType.FAIL;
            nanos += random.nextLong(SECOND / 100);
            ops.add(new Op(ops.size(), nanos, end, 0, "add", 1L, Map.of()));
        }
        return new RateLimitChecker(LIMIT, Duration.ofSeconds(1), isSliding)
                .check(new History(ops))
                .validity();
    }

    @Test
    void correctLimitersOfAllKindsPass() {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertEquals(Validity.VALID, judge(fixedWindows(LIMIT, seed * SECOND / SEEDS), false, seed));
            assertEquals(Validity.VALID, judge(tokenBucket(LIMIT), false, seed));
            assertEquals(Validity.VALID, judge(slidingWindow(LIMIT), false, seed));
            assertEquals(Validity.VALID, judge(slidingWindow(LIMIT), true, seed));
        }
    }

    @Test
    void limitersThatAcceptAQuarterMoreFail() {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertEquals(Validity.INVALID, judge(fixedWindows(25, seed * SECOND / SEEDS), false, seed));
            assertEquals(Validity.INVALID, judge(tokenBucket(25), false, seed));
            assertEquals(Validity.INVALID, judge(slidingWindow(25), false, seed));
        }
    }

    @Test
    void aSlidingLimitAllowsNeitherOneMoreNorABurst() {
        assertEquals(Validity.INVALID, judge(slidingWindow(LIMIT + 1), true, 1));
        assertEquals(Validity.INVALID, judge(tokenBucket(LIMIT), true, 1));
    }
}
