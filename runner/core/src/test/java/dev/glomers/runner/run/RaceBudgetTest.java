package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.process.SearchBudget;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RaceBudgetTest {
    private Duration cpuTime = Duration.ofSeconds(100);
    private Duration wallTime = Duration.ZERO;
    private final CpuAccounts accounts = new CpuAccounts(() -> cpuTime);
    private final CpuAccounts.Account account = accounts.open();

    private RaceBudget ofTime(String given) {
        return new RaceBudget.OfTime(SearchBudget.parse(given).orElseThrow(), account::used, () -> wallTime);
    }

    private void pass(int cpuSeconds, int wallSeconds) {
        cpuTime = cpuTime.plusSeconds(cpuSeconds);
        wallTime = wallTime.plusSeconds(wallSeconds);
    }

    @Test
    void aSearchWindsDownAfterAsManyMessagesAsItsChallengeHadAndStopsAfterTwiceAsMany() {
        RaceBudget budget = new RaceBudget.OfWork(60_000, 2);
        budget.charge(15_000, 5_000);

        assertFalse(budget.mustWindDown(39_999));
        assertTrue(budget.mustWindDown(40_000));
        assertFalse(budget.mustStop(99_999));
        assertTrue(budget.mustStop(100_000));
    }

    private static int countTests(RaceBudget budget, long traffic, long preparation) {
        int tests = 0;
        for (; budget.allowsFurtherTest(); tests++) {
            budget.charge(traffic, preparation);
        }
        return tests;
    }

    @Test
    void aQuietChallengeGetsSeveralTestsUnlessTheirPreparationIsExpensive() {
        assertEquals(3, countTests(new RaceBudget.OfWork(400, 4), 1_500, 5_000));
        assertEquals(2, countTests(new RaceBudget.OfWork(400, 2), 1_500, 5_000));
        assertEquals(1, countTests(new RaceBudget.OfWork(400, 4), 1_500, 25_000));
    }

    @Test
    void aGivenTimeIsAllThatCounts() {
        RaceBudget budget = ofTime("20s-cpu");
        budget.charge(1_000_000, 1_000_000);

        pass(10, 600);
        assertTrue(budget.allowsFurtherTest());
        assertFalse(budget.mustWindDown(1_000_000));
        pass(5, 5);
        assertFalse(budget.allowsFurtherTest());
        assertTrue(budget.mustWindDown(0));
        assertFalse(budget.mustStop(0));
        pass(4, 4);
        assertTrue(budget.mustStop(0));
    }

    @Test
    void theUsersBudgetIsWallClockTimeUnlessItSaysCpu() {
        RaceBudget wall = ofTime("1m");
        RaceBudget cpu = ofTime("1m-cpu");

        pass(30, 60);
        assertTrue(wall.mustStop(0));
        assertFalse(cpu.mustWindDown(0));
    }

    @Test
    void testsShareTheCpuTimeOnlyWhileTheyRunTogether() {
        pass(1, 1);
        try (CpuAccounts.Account other = accounts.open()) {
            pass(8, 4);
            assertEquals(Duration.ofSeconds(4), other.used());
        }
        pass(2, 2);
        assertEquals(Duration.ofSeconds(7), account.used());
    }
}
