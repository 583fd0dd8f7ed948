package dev.glomers.runner.search.bisect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

final class FailureRateTest {
    private static final double RISK = 0.01;

    @Test
    void aRarerFailureNeedsMoreSeeds() {
        assertEquals(4, new FailureRate(5, 5).testsFor(RISK, 100));
        assertEquals(10, new FailureRate(5, 10).testsFor(RISK, 100));
        assertEquals(16, new FailureRate(5, 15).testsFor(RISK, 100));
        assertEquals(30, new FailureRate(1, 90).testsFor(RISK, 30));
        assertTrue(new FailureRate(1, 90).missedBy(30) > 0.5);
    }

    @Test
    void aBadCommitRarelyPassesSoManySeedsWhateverItsRateIs() {
        Random random = new Random(1);
        int wrong = 0;
        int all = 20_000;
        for (int i = 0; i < all; i++) {
            double rate = 0.15 + 0.85 * random.nextDouble();
            int failed = 0;
            int tests = 0;
            while (failed < 5) {
                tests++;
                failed += random.nextDouble() < rate ? 1 : 0;
            }
            int needed = new FailureRate(failed, tests).testsFor(RISK, 1000);
            boolean hasPassed = true;
            for (int test = 0; test < needed; test++) {
                hasPassed &= random.nextDouble() >= rate;
            }
            wrong += hasPassed ? 1 : 0;
        }
        assertTrue(wrong < all * RISK, wrong + " of " + all);
    }
}
