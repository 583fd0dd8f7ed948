package dev.glomers.runner.run;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Charges the CPU time of Glomers and its nodes to the tests of a run. In virtual time, each test keeps one core busy, so
 * tests that run at the same time are charged equally. Thread-safe.
 */
final class CpuAccounts {
    private final Supplier<Duration> totalCpuTime;

    private int openAccounts;
    private Duration lastTotal = Duration.ZERO;
    private Duration chargedToEach = Duration.ZERO;

    CpuAccounts(Supplier<Duration> totalCpuTime) {
        this.totalCpuTime = totalCpuTime;
    }

    Account open() {
        return new Account(settle(1));
    }

    /** Returns what an account would have been charged if it had been open since the first one. */
    private synchronized Duration settle(int addedAccounts) {
        Duration total = totalCpuTime.get();
        // A reading can miss a process that is just ending, and the next one has it again.
        if (total.compareTo(lastTotal) > 0) {
            if (openAccounts > 0) {
                chargedToEach = chargedToEach.plus(total.minus(lastTotal).dividedBy(openAccounts));
            }
            lastTotal = total;
        }
        openAccounts += addedAccounts;
        return chargedToEach;
    }

    /** The CPU time of one running test. */
    final class Account implements AutoCloseable {
        private final Duration start;

        private Account(Duration start) {
            this.start = start;
        }

        Duration used() {
            return settle(0).minus(start);
        }

        @Override
        public void close() {
            settle(-1);
        }
    }
}
