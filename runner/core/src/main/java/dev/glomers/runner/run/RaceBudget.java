package dev.glomers.runner.run;

import dev.glomers.bench.process.SearchBudget;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells one search for races when to end. It only cuts the search short, and changes nothing before that. Thread-safe. */
final class RaceBudget {
    private static final long TIMES_OWN_TEST = 2;

    /** However cheap a challenge is, the search has to survey the node before it can preempt a thread. */
    private static final Duration MIN_DEFAULT = Duration.ofSeconds(3);

    /** The rest of the budget is for the final reads and the checkers. */
    private static final int WIND_DOWN_PERCENT = 70;

    /** A running test is looked at only once a second, so it has to be stopped a little early. */
    private static final int STOP_PERCENT = 95;

    /** A test asks before each op, and a reading of the CPU time goes through all processes of the machine. */
    private static final Duration BETWEEN_READINGS = Duration.ofMillis(250);

    private final Duration limit;
    private final Supplier<Duration> spent;
    private final Supplier<Duration> wallTime;

    private Duration lastReading = Duration.ZERO;
    private Duration lastSpent = Duration.ZERO;

    /**
     * @param given the user's budget, if any
     * @param challenges how many challenges the search stands for. Each costs at least about as much as its own
     * @param cpuTime the CPU time since the challenge's own test began
     * @param wallTime the time since the search began, which is now
     */
    RaceBudget(Optional<SearchBudget> given, int challenges, Supplier<Duration> cpuTime, Supplier<Duration> wallTime) {
        Duration ofOwnTest = cpuTime.get();
        Duration usual = Collections.max(List.of(MIN_DEFAULT, ofOwnTest.multipliedBy(TIMES_OWN_TEST * challenges)));
        boolean isCpuTime = given.map(SearchBudget::isCpuTime).orElse(true);
        this.limit = given.map(SearchBudget::time).orElse(usual);
        this.spent = isCpuTime ? () -> cpuTime.get().minus(ofOwnTest) : wallTime;
        this.wallTime = wallTime;
    }

    Duration limit() {
        return limit;
    }

    Duration spent() {
        return spent.get();
    }

    /** Whether the clients must send no more requests, and no further test may begin. */
    boolean mustWindDown() {
        return hasSpent(WIND_DOWN_PERCENT);
    }

    /** Whether a test must end without a verdict. Nodes can stay busy with each other long after the last request. */
    boolean mustStop() {
        return hasSpent(STOP_PERCENT);
    }

    private synchronized boolean hasSpent(int percent) {
        Duration now = wallTime.get();
        if (now.minus(lastReading).compareTo(BETWEEN_READINGS) >= 0) {
            lastSpent = spent();
            lastReading = now;
        }
        return lastSpent.toMillis() * 100 >= limit.toMillis() * percent;
    }
}
