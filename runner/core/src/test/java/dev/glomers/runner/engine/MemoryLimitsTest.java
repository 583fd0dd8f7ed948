package dev.glomers.runner.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How much of a machine a cell may take. */
final class MemoryLimitsTest {
    @ParameterizedTest
    @CsvSource({"2048", "4096", "8192", "24064", "65536", "262144"})
    void whateverTheMachineItsShareLeavesSomeForOthers(long machine) {
        MemoryLimits memoryLimits = MemoryLimits.shareOf(machine);

        assertTrue(memoryLimits.fits(), memoryLimits::toString);
        assertTrue(memoryLimits.whole() < machine * 9 / 10, memoryLimits::toString);
    }

    @Test
    void aLaptopPlaysWith25NodesAndALargeMachineGivesMore() {
        assertEquals(new MemoryLimits(3072, 2048, 8192), MemoryLimits.shareOf(8192));
        assertEquals(new MemoryLimits(24576, 16384, 65536), MemoryLimits.shareOf(65536));
    }

    @Test
    void aHeapNeverGrowsBeyondWhereReferencesGrow() {
        assertEquals(30 * 1024, MemoryLimits.shareOf(1 << 20).harness());
    }

    @Test
    void whatIsAskedForMayNotFit() {
        assertFalse(MemoryLimits.shareOf(8192).with(8192, 2048).fits());
        assertTrue(MemoryLimits.shareOf(8192).with(4096, 1024).fits());
    }
}
