package dev.glomers.bench.workload.generator;

import dev.glomers.bench.support.Seed;
import org.jspecify.annotations.Nullable;

/** Chooses the earliest op of several generators. At the same time, each has a chance in proportion to its weight. */
final class Soonest {
    /** Creates the next state of the choosing generator. */
    interface Advance {
        Generator advance(int index, Generator chosen);
    }

    private final Seed owners;
    /** Null until there is a tie, which is rare. */
    private @Nullable Seed ties;

    private Step.@Nullable Emit best;
    private int bestIndex;
    private int tiedWeight;
    private boolean anyPending;

    Soonest(Seed seed) {
        this.owners = seed;
    }

    void offer(int index, Step step) {
        offer(index, step, 1);
    }

    void offer(int index, Step step, int weight) {
        if (step instanceof Step.Pending) {
            anyPending = true;
        }
        if (!(step instanceof Step.Emit emit)) {
            return;
        }
        if (best == null || emit.plan().timeNanos() < best.plan().timeNanos()) {
            take(index, emit);
            tiedWeight = weight;
        } else if (emit.plan().timeNanos() == best.plan().timeNanos()) {
            tiedWeight += weight;
            // Reservoir sampling. The fork makes these draws independent of those in the owner's next state.
            Seed seed = ties == null ? owners.fork("ties") : ties;
            if (seed.below(tiedWeight) < weight) {
                take(index, emit);
            }
            ties = seed.next();
        }
    }

    private void take(int index, Step.Emit emit) {
        best = emit;
        bestIndex = index;
    }

    boolean found() {
        return best != null || anyPending;
    }

    Step step(Advance owner) {
        if (best != null) {
            return new Step.Emit(best.plan(), owner.advance(bestIndex, best.generator()));
        }
        return anyPending ? Step.pending() : Step.exhausted();
    }
}
