package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.coverage.NodePhase;
import dev.glomers.bench.sim.EventLoop;
import java.time.Duration;

/**
 * Keeps the time of a test in episodes, and rations what costs CPU time: restarts, long outages and futile ops.
 * It measures no CPU time itself, so that the test stays a function of its plan.
 */
final class Pacing {
    /** A test with a long interval still has time for this many waits that depend on no timeout of the system. */
    private static final int MIN_BEATS = 10;

    /** The long outages of a test, and the recoveries from them, end once they have taken about this long. */
    private static final long MAX_OVERTIME_NANOS = Duration.ofMinutes(5).toNanos();

    /** They also end after so many messages, since a system with frequent heartbeats is never idle. */
    private static final int MAX_OVERTIME_MESSAGES = 1500;

    /** The heartbeats of a cluster would use those up within seconds. Its outages get this many, as far as they need them. */
    private static final int MAX_OVERTIME_MESSAGES_OF_CLUSTER = 20_000;

    /** They need to last this long, which is above the most common timeouts. In a test of an aged system, they go on. */
    private static final long SHORTEST_OUTAGE_NANOS = Duration.ofSeconds(35).toNanos();

    /** Even the most expensive system must get a few restarts in a test. */
    private static final int MAX_BEATS_PER_RESTART = 6;

    /** After so many ops in a row have not succeeded, the system is taken to be unavailable. */
    private static final int FAILURES_BEFORE_BACKOFF = 8;

    private static final long MAX_BACKOFF_NANOS = Duration.ofMillis(250).toNanos();

    private final EventLoop loop;
    private final Triggers triggers;
    private final Episodes.Settings settings;

    private long beginNanos;
    private int restarts;
    private int beatsPerRestart = 1;
    private boolean isOutageOfCluster;
    private boolean isFinished;
    private int failuresInARow;
    private long lastInvokedNanos;
    private boolean isInOvertime;
    private long overtimeSinceNanos;
    private long pastOvertimeNanos;
    private int overtimeMessages;

    Pacing(EventLoop loop, Triggers triggers, Episodes.Settings settings) {
        this.loop = loop;
        this.triggers = triggers;
        this.settings = settings;
    }

    void begin() {
        beginNanos = loop.nowNanos();
        triggers.endAt(beginNanos + lengthNanos());
    }

    /** The order of magnitude of the system's timeouts. */
    long intervalNanos() {
        return settings.intervalNanos();
    }

    long lengthNanos() {
        return settings.lengthNanos();
    }

    /** The scale of the waits that need not outlast a timeout. A test can afford one restart in each beat. */
    long beatNanos() {
        return Math.min(intervalNanos() / 2, lengthNanos() / MIN_BEATS);
    }

    /** The time on the event loop's clock. */
    long nowNanos() {
        return loop.nowNanos();
    }

    long elapsedNanos() {
        return loop.nowNanos() - beginNanos - overtimeNanos();
    }

    /** How long a fault waits for a point. In steady work, that lets a process live until it compacts its files. */
    long patienceNanos(NodePhase phase) {
        long nanos = phase == NodePhase.WORK ? Math.min(4 * intervalNanos(), lengthNanos() * 2 / 3) : 2 * beatNanos();
        return Math.min(nanos, lengthNanos() - elapsedNanos());
    }

    /** A restart takes up one more beat for each second of CPU time that it costs. */
    void setStartCost(int seconds) {
        beatsPerRestart = 1 + Math.min(seconds, MAX_BEATS_PER_RESTART - 1);
    }

    boolean areStartsExpensive() {
        return beatsPerRestart > 1;
    }

    /** Whether an episode that has begun may go on to restart so many nodes. Only expensive starts limit that. */
    boolean affordsFurtherRestarts(int nodes) {
        return !areStartsExpensive() || (restarts + nodes) * restartNanos() <= lengthNanos();
    }

    private long restartNanos() {
        return beatsPerRestart * beatNanos();
    }

    void countRestarts(int nodes) {
        restarts += nodes;
    }

    /** Whether the test has had less than this share of the restarts that it can afford in its whole length. */
    boolean hasRestartsLeft(double share) {
        return restarts * restartNanos() < share * lengthNanos();
    }

    /** Ends the ops and faults of the test now, as if it had reached its time limit. */
    void finish() {
        isFinished = true;
    }

    /** How long it takes until the test can afford the next restart. */
    long untilRestartNanos() {
        return Math.max(0, restarts * restartNanos() - elapsedNanos());
    }

    /** The time so far that does not count toward the time limit. */
    long overtimeNanos() {
        return pastOvertimeNanos + (isInOvertime ? loop.nowNanos() - overtimeSinceNanos : 0);
    }

    boolean hasOvertimeLeft() {
        return settings.allowsOvertime()
                && elapsedNanos() < lengthNanos()
                && overtimeNanos() < MAX_OVERTIME_NANOS
                && overtimeMessages < maxOvertimeMessages();
    }

    private int maxOvertimeMessages() {
        boolean needsMore = overtimeNanos() < SHORTEST_OUTAGE_NANOS || settings.opening() == Opening.AGED;
        return isInOvertime && isOutageOfCluster && needsMore
                ? MAX_OVERTIME_MESSAGES_OF_CLUSTER
                : MAX_OVERTIME_MESSAGES;
    }

    boolean isInOvertime() {
        return isInOvertime;
    }

    void beginOvertime(boolean isOfCluster) {
        isOutageOfCluster = isOfCluster;
        isInOvertime = true;
        overtimeSinceNanos = loop.nowNanos();
        triggers.endAt(Long.MAX_VALUE);
    }

    void endOvertime() {
        pastOvertimeNanos = overtimeNanos();
        isInOvertime = false;
        triggers.endAt(beginNanos + lengthNanos() + pastOvertimeNanos);
    }

    /** What is added to the time limit at the moment. The test cannot end during overtime. */
    long extensionNanos() {
        if (isFinished) {
            return -Long.MAX_VALUE / 4;
        }
        return isInOvertime ? Long.MAX_VALUE / 4 : pastOvertimeNanos;
    }

    void opInvoked() {
        lastInvokedNanos = loop.nowNanos();
    }

    void opCompleted(boolean hasSucceeded) {
        failuresInARow = hasSucceeded ? 0 : failuresInARow + 1;
    }

    /** How long the next op must wait. An unavailable system gets only enough requests to show when it is back. */
    long backoffNanos() {
        return failuresInARow < FAILURES_BEFORE_BACKOFF
                ? 0
                : Math.max(0, lastInvokedNanos + Math.min(beatNanos() / 4, MAX_BACKOFF_NANOS) - loop.nowNanos());
    }

    void countMessage() {
        if (isInOvertime) {
            overtimeMessages++;
        }
    }
}
