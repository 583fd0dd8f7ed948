package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

final class BudgetSharesTest {
    private Duration wall = Duration.ZERO;
    private Duration cpu = Duration.ZERO;

    /** One of two running tests, with a share of 60 s. */
    private final BooleanSupplier test =
            new BudgetShares(Duration.ofMinutes(5), () -> wall, () -> cpu, () -> 2).forTest(Duration.ofSeconds(1000));

    private boolean windsDownAt(long wallSeconds, long cpuSeconds) {
        wall = Duration.ofSeconds(wallSeconds);
        cpu = Duration.ofSeconds(cpuSeconds);
        return test.getAsBoolean();
    }

    @Test
    void aTestPaysNeitherForItsStartNorForOtherTests() {
        assertFalse(windsDownAt(100, 200));
        assertFalse(windsDownAt(158, 316));
        assertTrue(windsDownAt(160, 320));
    }

    @Test
    void aBusyMachineShortensATestOnlyToSaveItFromItsTimeout() {
        assertFalse(windsDownAt(200, 1));
        assertFalse(windsDownAt(599, 2));
        assertTrue(windsDownAt(600, 2));
    }
}
