package dev.glomers.bench.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** What episodes wait for between their faults. Each wait has a timeout. */
final class Waits {
    /** About as long as a message takes. */
    private static final long SOON_NANOS = 2_000_000;

    private final Stage stage;
    private final Cues cues;
    private final Pacing pacing;
    private final RandomGenerator random;

    /** The groups of nodes from which no others have taken over, such as an only database. */
    private final List<List<String>> indispensable = new ArrayList<>();

    Waits(Stage stage) {
        this.stage = stage;
        this.cues = stage.cues;
        this.pacing = stage.pacing;
        this.random = stage.random;
    }

    Script time(long nanos) {
        return done -> cues.awaitTime(nanos, done);
    }

    /** Takes up to a beat, and mostly far less. */
    Script briefly() {
        return time(pacing.beatNanos() / stage.upTo(256));
    }

    /** Long enough for a start, or among replicas for an election and a catch-up. Without requests, nothing shows their end. */
    long recoveryNanos() {
        long nanos = stage.hasReplicas() ? pacing.intervalNanos() : pacing.beatNanos();
        return random.nextLong(nanos / 2, nanos + 1);
    }

    Script successes(int count, Predicate<Episodes.ClientOp> matches, long timeoutNanos) {
        return count == 0 ? Script.NOTHING : done -> cues.awaitSuccesses(count, matches, timeoutNanos, done);
    }

    Script successes(int count, long timeoutNanos) {
        return successes(count, op -> true, timeoutNanos);
    }

    Script writes(int count, long timeoutNanos) {
        return successes(count, op -> op.mayWrite() && !stage.isStopped(op.node()), timeoutNanos);
    }

    /** Lets the clients complete up to so many ops, half of the time in an unusual mix. */
    Script work(int maxOps) {
        return stage.demand(random.nextBoolean() ? Demand.USUAL : Demand.skewed(stage.seed()))
                .then(successes(stage.upTo(maxOps), 2 * pacing.beatNanos()));
    }

    /** Waits for a moment in the work of a healthy system. The last thing that has happened is an acknowledgement. */
    Script moment() {
        Script cue = switch (random.nextInt(8)) {
            case 0, 1 -> Script.NOTHING;
            case 2, 3, 4 -> opInFlight();
            case 5, 6 -> done -> cues.awaitAnyKind(pacing.beatNanos() / 2, done);
            default -> done -> cues.awaitRareKinds(1, pacing.beatNanos() / 2, done);
        };
        return cue.then(done -> cues.later(random.nextBoolean() ? 0 : random.nextLong(SOON_NANOS), done));
    }

    Script opInFlight() {
        return done -> cues.awaitOpInFlight(pacing.intervalNanos() / 2, done);
    }

    /** Waits for some moment of an election or a recovery, which up to so many rare kinds of events lead to. */
    Script reaction(int maxKinds) {
        return done -> cues.awaitRareKinds(stage.upTo(maxKinds), pacing.intervalNanos() / 2, done);
    }

    Script trouble() {
        return done -> cues.awaitTrouble(pacing.intervalNanos(), done);
    }

    /**
     * Waits until the system has noticed the faults, and the other nodes have then acknowledged writes. So the faults
     * outlast the system's own timeouts and leases, whatever these are, and the stopped nodes miss something.
     */
    Script takeover() {
        return Script.NOTHING.thenChoose(() -> {
            List<String> stopped =
                    stage.nodes().stream().filter(stage::isStopped).toList();
            if (stopped.size() == stage.nodes().size() || indispensable.contains(stopped)) {
                return writes(1, pacing.beatNanos());
            }
            return reaction(1)
                    .then(writes(stage.upTo(4), 3 * pacing.intervalNanos()))
                    .thenRun(() -> {
                        if (cues.hasTimedOut()) {
                            indispensable.add(stopped);
                        }
                    });
        });
    }
}
