package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.process.SearchBudget;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RaceBudgetTest {
    private Duration cpuTime = Duration.ofSeconds(100);
    private Duration wallTime = Duration.ZERO;
    private final CpuAccounts accounts = new CpuAccounts(() -> cpuTime);
    private final CpuAccounts.Account account = accounts.open();

    private RaceBudget afterChallenge(int cpuSeconds, Optional<SearchBudget> given) {
        pass(cpuSeconds, 0);
        return new RaceBudget(given, 1, account::used, () -> wallTime);
    }

    private void pass(int cpuSeconds, int wallSeconds) {
        cpuTime = cpuTime.plusSeconds(cpuSeconds);
        wallTime = wallTime.plusSeconds(wallSeconds);
    }

    @Test
    void aSearchWindsDownAndThenStopsWithinTwiceTheCpuTimeOfItsChallenge() {
        RaceBudget budget = afterChallenge(10, Optional.empty());

        pass(10, 600);
        assertFalse(budget.mustWindDown());
        pass(5, 5);
        assertTrue(budget.mustWindDown());
        assertFalse(budget.mustStop());
        pass(4, 4);
        assertTrue(budget.mustStop());
    }

    @Test
    void aSearchGetsTheBudgetOfAllChallengesThatItStandsFor() {
        pass(2, 0);

        assertEquals(
                Duration.ofSeconds(20), new RaceBudget(Optional.empty(), 5, account::used, () -> wallTime).limit());
    }

    @Test
    void aCheapChallengeLeavesTimeForASurvey() {
        assertEquals(Duration.ofSeconds(3), afterChallenge(1, Optional.empty()).limit());
    }

    @Test
    void theUsersBudgetIsWallClockTimeUnlessItSaysCpu() {
        RaceBudget wall = afterChallenge(1, SearchBudget.parse("1m"));
        RaceBudget cpu = afterChallenge(0, SearchBudget.parse("1m-cpu"));

        pass(30, 60);
        assertTrue(wall.mustStop());
        assertFalse(cpu.mustWindDown());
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
