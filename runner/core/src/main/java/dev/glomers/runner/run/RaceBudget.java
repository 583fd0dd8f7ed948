package dev.glomers.runner.run;

import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.session.output.TestWork;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Tells one search for races when to end. It only cuts the search short, and changes nothing before that. Work is counted
 * as in {@link TestWork}, and the parameter {@code traffic} is that of the running test. Thread-safe.
 */
sealed interface RaceBudget {
    /** Adds a test that has ended. */
    void charge(long traffic, long preparation);

    boolean allowsFurtherTest();

    /** Whether the clients must send no more requests. */
    boolean mustWindDown(long traffic);

    /** Whether a test must end without a verdict. Nodes can stay busy with each other long after the last request. */
    boolean mustStop(long traffic);

    /**
     * The default. It reads no clock, so a seed gives the same search on a slow, a fast and a busy machine. The limit
     * depends only on the challenge's own test, and not on which other tests run.
     */
    final class OfWork implements RaceBudget {
        /** This is enough for three tests of a single node in a quiet challenge, or for one test of five nodes. */
        private static final long MIN_LIMIT = 20_000;

        /** The work beyond the limit is for the recovery and the final reads. */
        private static final int STOP_FACTOR = 2;

        private final long limit;
        private int testsLeft;
        private long spent;
        private long lastPreparation;

        /** @param ownMessages the number of messages in the challenge's own test */
        OfWork(long ownMessages, int maxTests) {
            this.limit = Math.max(MIN_LIMIT, ownMessages);
            this.testsLeft = maxTests;
        }

        /** A test's preparation counts only against later tests, or a cluster of JVMs would never get a request. */
        @Override
        public synchronized void charge(long traffic, long preparation) {
            spent += traffic + preparation;
            lastPreparation = preparation;
            testsLeft--;
        }

        /** A test is not worth its preparation if less work than that is left for its messages. */
        @Override
        public synchronized boolean allowsFurtherTest() {
            return testsLeft > 0 && spent + lastPreparation < limit;
        }

        @Override
        public synchronized boolean mustWindDown(long traffic) {
            return spent + traffic >= limit;
        }

        @Override
        public synchronized boolean mustStop(long traffic) {
            return spent + traffic >= STOP_FACTOR * limit;
        }
    }

    /** The time that the user has given. */
    final class OfTime implements RaceBudget {
        /** The rest of the budget is for the final reads and the checkers. */
        private static final int WIND_DOWN_PERCENT = 70;

        /** A test without messages is looked at only once a second, so it has to be stopped a little early. */
        private static final int STOP_PERCENT = 95;

        /** A test asks before each op, and a reading of the CPU time goes through all processes of the machine. */
        private static final Duration BETWEEN_READINGS = Duration.ofMillis(250);

        private final Duration limit;
        private final Supplier<Duration> spent;
        private final Supplier<Duration> wallTime;

        private Duration lastReading = Duration.ZERO;
        private Duration lastSpent = Duration.ZERO;

        /** Both times count from the beginning of the search. */
        OfTime(SearchBudget given, Supplier<Duration> cpuTime, Supplier<Duration> wallTime) {
            this.limit = given.time();
            this.spent = given.isCpuTime() ? cpuTime : wallTime;
            this.wallTime = wallTime;
        }

        @Override
        public void charge(long traffic, long preparation) {}

        @Override
        public boolean allowsFurtherTest() {
            return !hasSpent(WIND_DOWN_PERCENT);
        }

        @Override
        public boolean mustWindDown(long traffic) {
            return hasSpent(WIND_DOWN_PERCENT);
        }

        @Override
        public boolean mustStop(long traffic) {
            return hasSpent(STOP_PERCENT);
        }

        private synchronized boolean hasSpent(int percent) {
            Duration now = wallTime.get();
            if (now.minus(lastReading).compareTo(BETWEEN_READINGS) >= 0) {
                lastSpent = spent.get();
                lastReading = now;
            }
            return lastSpent.toMillis() * 100 >= limit.toMillis() * percent;
        }
    }
}
