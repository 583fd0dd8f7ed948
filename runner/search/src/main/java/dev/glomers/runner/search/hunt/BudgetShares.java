package dev.glomers.runner.search.hunt;

import dev.glomers.checkers.Lazy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Tells the tests of a hunt when they have used their share of its budget. A share is CPU time even if the budget is not, so
 * that other programs on the machine do not shorten tests. Tests that run at the same time are charged equally. Thread-safe.
 *
 * <p>No count of events shows what a node computes, so this decision cannot follow from the seed. The plan records when
 * the test ended, together with what it learned from the {@link CellLedger}, so that a failure replays from its file.
 */
final class BudgetShares {
    private static final int SHARES = 5;

    /** A short budget must not cut tests that are cheap. */
    private static final Duration MIN_SHARE = Duration.ofSeconds(20);

    /** A reading of the CPU time goes through all processes of the machine. */
    private static final Duration BETWEEN_READINGS = Duration.ofSeconds(2);

    private final Duration share;
    private final Supplier<Duration> wallTime;
    private final Supplier<Duration> cpuTime;
    private final IntSupplier runningTests;

    private Duration lastReading = Duration.ZERO;
    private Duration lastCpuTime;
    private Duration chargedToEach = Duration.ZERO;

    BudgetShares(Duration budget, Supplier<Duration> wallTime, Supplier<Duration> cpuTime, IntSupplier runningTests) {
        this.share = Collections.max(List.of(MIN_SHARE, budget.dividedBy(SHARES)));
        this.wallTime = wallTime;
        this.cpuTime = cpuTime;
        this.runningTests = runningTests;
        this.lastCpuTime = cpuTime.get();
    }

    /**
     * Whether a test that begins now must wind down. It is charged from its first question on, when its nodes have started.
     * It also winds down half way from there to its timeout, which leaves it time for a verdict.
     */
    BooleanSupplier forTest(Duration timeout) {
        Duration deadline = wallTime.get().plus(timeout);
        Supplier<Duration> halfWay =
                new Lazy<>(() -> wallTime.get().plus(deadline).dividedBy(2));
        Supplier<Duration> maxCharge = new Lazy<>(() -> charged().plus(share));
        return () -> maxCharge.get().compareTo(charged()) <= 0 || halfWay.get().compareTo(wallTime.get()) <= 0;
    }

    /** What a test would have used if it had been running since the hunt began. */
    private synchronized Duration charged() {
        Duration now = wallTime.get();
        if (now.minus(lastReading).compareTo(BETWEEN_READINGS) >= 0) {
            Duration used = cpuTime.get();
            chargedToEach = chargedToEach.plus(used.minus(lastCpuTime).dividedBy(Math.max(1, runningTests.getAsInt())));
            lastCpuTime = used;
            lastReading = now;
        }
        return chargedToEach;
    }
}
