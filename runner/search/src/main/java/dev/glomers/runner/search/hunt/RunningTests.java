package dev.glomers.runner.search.hunt;

import dev.glomers.bench.session.output.TestStatus;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Knows for which running tests a hunt waits after its budget. Tests go by their index. The lock of {@link HuntState} guards it. */
final class RunningTests {
    /** A node that has been busy for this long when the budget ends may be in an endless loop. */
    private static final long SUSPECT_SECONDS = 10;

    /** The tests that have run for long enough to report a status. */
    private final SortedSet<Long> longTests = new TreeSet<>();

    /** The virtual time of each test that may be in an endless loop. The hunt waits until it goes on or fails. */
    private final Map<Long, Long> stuckAtNanos = new TreeMap<>();

    /** The tests that repeat their final reads, and may be about to fail. */
    private final Set<Long> recovering = new TreeSet<>();

    /** The tests that have shown a new failure, and are running again for their files or for a replay. */
    private final Set<Long> withNews = new TreeSet<>();

    /** Returns whether the test had seemed stuck, and has now gone on. */
    boolean noteStatus(long test, TestStatus status) {
        longTests.add(test);
        if (status.phase() == TestStatus.Phase.RECOVERING) {
            recovering.add(test);
        }
        if (status.elapsedNanos() > stuckAtNanos.getOrDefault(test, Long.MAX_VALUE)) {
            stuckAtNanos.remove(test);
            return true;
        }
        if (status.busyNode().filter(busy -> busy.seconds() >= SUSPECT_SECONDS).isPresent()) {
            stuckAtNanos.putIfAbsent(test, status.elapsedNanos());
        }
        return false;
    }

    void noteNewFailure(long test) {
        withNews.add(test);
    }

    /** Returns whether the test has shown a new failure. */
    boolean remove(long test) {
        longTests.remove(test);
        recovering.remove(test);
        stuckAtNanos.remove(test);
        return withNews.remove(test);
    }

    boolean isOldestLongTest(long test) {
        return longTests.first() == test;
    }

    int countWithNewFailures() {
        return withNews.size();
    }

    boolean isAnyAwaited() {
        return !withNews.isEmpty() || !stuckAtNanos.isEmpty() || !recovering.isEmpty();
    }
}
