package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** What was measured on Maelstrom 0.2.4 lies on the right side of the guess. */
final class HeapNeedTest {
    private static long need(String workload, int rate, int seconds) {
        Map<String, String> options = Map.of("rate", Integer.toString(rate), "time-limit", Integer.toString(seconds));
        return CpuShare.heap(Cells.of("a", workload, options));
    }

    @Test
    void whatRanOutIsTooLittleAndWhatPassedIsEnough() {
        assertTrue(1024 < need("kafka", 1000, 20) && need("kafka", 1000, 20) <= 2048);
        assertTrue(4096 < need("kafka", 1000, 60));
        assertTrue(1929 < need("g-set", 1000, 20));
        assertTrue(563 <= need("txn-list-append", 1000, 20));
        assertTrue(need("txn-rw-register", 1000, 20) <= 1024);
    }

    @Test
    void theChallengesOfBroadcastFitIntoTheSmallestHeap() {
        assertTrue(need("broadcast", 100, 20) <= 768);
    }
}
