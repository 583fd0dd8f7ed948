package dev.glomers.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ParallelTestsTest {
    @Test
    void theFirstItemWinsAlthoughALaterOneIsFaster() {
        CountDownLatch later = new CountDownLatch(1);
        assertEquals(1, ParallelTests.first(List.of(0, 1, 2), 3, item -> {
            if (item == 2) {
                later.countDown();
            } else {
                waitFor(later);
            }
            return item > 0;
        }));
        assertEquals(-1, ParallelTests.first(List.of(0, 1, 2), 2, item -> false));
    }

    @Test
    void testsOfLaterItemsAreInterrupted() {
        assertEquals(0, ParallelTests.first(List.of(0, 1), 2, item -> item == 0 || waitFor(new CountDownLatch(1))));
    }

    @Test
    void anExceptionReachesTheCaller() {
        assertThrows(
                IllegalArgumentException.class,
                () -> ParallelTests.first(List.of(0), 1, item -> {
                    throw new IllegalArgumentException();
                }));
    }

    private static boolean waitFor(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
