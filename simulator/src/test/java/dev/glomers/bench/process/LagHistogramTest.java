package dev.glomers.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.process.RealTimeEventLoop.LagHistogram;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class LagHistogramTest {
    private static final long MILLI = 1_000_000;

    @Test
    void quantilesMatchTheDelays() {
        LagHistogram lagHistogram = new LagHistogram();
        for (int i = 0; i < 94; i++) {
            lagHistogram.add(MILLI / 20);
        }
        for (int i = 0; i < 5; i++) {
            lagHistogram.add(3 * MILLI);
        }
        lagHistogram.add(70 * MILLI);

        assertEquals(new TreeMap<>(Map.of(0.5, 0.1, 0.95, 3.1, 0.99, 3.1, 1.0, 70.1)), lagHistogram.quantilesMillis());
    }

    @Test
    void delaysAreLimitedToZeroAndTenSeconds() {
        LagHistogram lagHistogram = new LagHistogram();
        assertEquals(0.0, lagHistogram.quantilesMillis().get(1.0));

        lagHistogram.add(-MILLI);
        assertEquals(0.1, lagHistogram.quantilesMillis().get(1.0));

        lagHistogram.add(100_000 * MILLI);
        assertEquals(10_000.1, lagHistogram.quantilesMillis().get(1.0));
    }
}
