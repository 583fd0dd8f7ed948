package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class ShownOutputTest {
    @Test
    void aPageLeavesOutWallTimesButKeepsVirtualOnesAndStillMatches() {
        String output = """
                [1/1] 3c: invalid in 18 s, expectations missed
                  ✗ invalid  3c  0.8 ms  1 min 2 s
                  3c: n0 acknowledged it at 0.06 s
                """;

        String shown = ShownOutput.wrapped(output);

        assertEquals("""
                [1/1] 3c: invalid in … s, expectations missed
                  ✗ invalid  3c  0.8 ms  … s
                  3c: n0 acknowledged it at 0.06 s
                """, shown);
        assertEquals(ShownOutput.masked(output), ShownOutput.masked(shown));
    }
}
