package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.Tuning;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** What episodes wait for between their faults. Each wait has a timeout. */
public final class Waits {
    /** About as long as a message takes. */
    private static final long SOON_NANOS = 2_000_000;

    /** About so many rare kinds of messages and log lines make up an election or a recovery. */
    private static final int EVENTS_IN_REACTION = 32;

    private static final int EVENTS_EARLY_IN_REACTION = 8;

    private final FaultInjector injector;
    private final Triggers triggers;
    private final Pacing pacing;
    private final RandomGenerator random;

    /** The groups of nodes from which no others have taken over, such as an only database. */
    private final List<List<String>> indispensable = new ArrayList<>();

    private long reservedNanos;

    Waits(FaultInjector injector) {
        this.injector = injector;
        this.triggers = injector.triggers;
        this.pacing = injector.pacing;
        this.random = injector.random;
    }

    Script time(long nanos) {
        return done -> triggers.awaitTime(nanos, done);
    }

    /** Takes up to a beat, and mostly far less. */
    Script briefly() {
        return time(pacing.beatNanos() / injector.upTo(256));
    }

    /** Long enough for a start, or among replicas for an election and a catch-up. Without requests, nothing shows their end. */
    long recoveryNanos() {
        long nanos = injector.hasReplicas() ? pacing.intervalNanos() : pacing.beatNanos();
        return random.nextLong(nanos / 2, nanos + 1);
    }

    Script successes(int count, Predicate<Episodes.ClientOp> matches, long timeoutNanos) {
        return count == 0 ? Script.NOTHING : done -> triggers.awaitSuccesses(count, matches, timeoutNanos, done);
    }

    Script successes(int count, long timeoutNanos) {
        return successes(count, op -> true, timeoutNanos);
    }

    Script writes(int count, long timeoutNanos) {
        return successes(count, op -> op.mayWrite() && !injector.isStopped(op.node()), timeoutNanos);
    }

    /** Sets the usual mix of requests, or half of the time an unusual one. */
    Script anyLoad() {
        boolean isUsual = random.nextBoolean() || !Tuning.SKEWED_LOAD.isOn();
        return injector.load(isUsual ? ClientLoad.USUAL : ClientLoad.skewed(injector.seed()));
    }

    /** Lets the clients complete up to so many ops, in any mix. */
    Script work(int maxOps) {
        return anyLoad().then(successes(injector.upTo(maxOps), 2 * pacing.beatNanos()));
    }

    /** Waits for a moment in the work of a healthy system. The last thing that has happened is an acknowledgement. */
    Script moment() {
        Script trigger = switch (Tuning.draw(
                random,
                Tuning.MOMENT_AFTER_ACKNOWLEDGEMENT,
                Tuning.MOMENT_IN_OP,
                Tuning.MOMENT_AT_ANY_EVENT,
                Tuning.MOMENT_AT_RARE_EVENT)) {
            case MOMENT_AFTER_ACKNOWLEDGEMENT -> Script.NOTHING;
            case MOMENT_IN_OP -> opInFlight();
            case MOMENT_AT_ANY_EVENT -> done -> triggers.awaitAnyKind(pacing.beatNanos() / 2, done);
            default -> done -> triggers.awaitRareKinds(1, pacing.beatNanos() / 2, done);
        };
        return trigger.then(done -> triggers.later(random.nextBoolean() ? 0 : random.nextLong(SOON_NANOS), done));
    }

    Script opInFlight() {
        return done -> triggers.awaitOpInFlight(pacing.intervalNanos() / 2, done);
    }

    /** Waits until the system first reacts to a fault. */
    Script firstReaction() {
        return rareEvents(1);
    }

    /** Waits for a moment early in an election or a recovery. */
    Script earlyInReaction() {
        return rareEvents(EVENTS_EARLY_IN_REACTION);
    }

    /** Waits for any moment of an election or a recovery. */
    Script anywhereInReaction() {
        return rareEvents(EVENTS_IN_REACTION);
    }

    private Script rareEvents(int maxKinds) {
        return done -> triggers.awaitRareKinds(injector.upTo(maxKinds), pacing.intervalNanos() / 2, done);
    }

    /** Keeps standoffs, and the faults that would follow them, from using up this time at the end of the test. */
    void reserveEnd(long nanos) {
        reservedNanos = nanos;
    }

    /** The first half of a test is never reserved, since a short test may have only one episode. */
    long untilReservedNanos() {
        return Math.max(pacing.lengthNanos() / 2, pacing.lengthNanos() - reservedNanos) - pacing.elapsedNanos();
    }

    /** Lasts for one or two intervals in all, and for at least half of one after any takeover. */
    Script standoff(boolean expectsTakeover) {
        long intervalNanos = Math.min(pacing.intervalNanos(), pacing.lengthNanos() / 4);
        long endNanos = pacing.nowNanos() + intervalNanos + random.nextLong(intervalNanos + 1);
        return (expectsTakeover ? takeover() : Script.NOTHING).thenChoose(() -> {
            long wantedNanos = Math.max(intervalNanos / 2, endNanos - pacing.nowNanos());
            return time(Math.min(wantedNanos, untilReservedNanos()));
        });
    }

    Script trouble() {
        return done -> triggers.awaitTrouble(pacing.intervalNanos(), done);
    }

    /**
     * Waits until the system has noticed the faults, and the other nodes have then acknowledged writes. So the faults
     * outlast the system's own timeouts and leases, whatever these are, and the stopped nodes miss something.
     */
    Script takeover() {
        return Script.NOTHING.thenChoose(() -> {
            List<String> stopped =
                    injector.nodes().stream().filter(injector::isStopped).toList();
            if (stopped.size() == injector.nodes().size() || indispensable.contains(stopped)) {
                return writes(1, pacing.beatNanos());
            }
            return firstReaction()
                    .then(writes(injector.upTo(4), 3 * pacing.intervalNanos()))
                    .thenRun(() -> {
                        if (triggers.hasTimedOut()) {
                            indispensable.add(stopped);
                        }
                    });
        });
    }
}
