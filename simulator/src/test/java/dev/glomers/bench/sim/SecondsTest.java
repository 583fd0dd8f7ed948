package dev.glomers.bench.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class SecondsTest {
    @Test
    void aShortGapIsNotRoundedToZero() {
        assertEquals("0.4 ms", Seconds.gap(400_000));
        assertEquals("1.25 s", Seconds.gap(1_250_000_000));
    }
}
