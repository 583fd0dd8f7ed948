package dev.glomers.bench.mutants;

import dev.glomers.bench.simulation.Outcome;
import dev.glomers.checkers.history.OpType;

/**
 * A mutant whose mistake somebody has made, and told of. Few tests show it.
 *
 * @param test the number of one that does, when one seed is run after the other ; 0 if none is known
 * @param source a report, an issue, a paper's section
 */
record Mistake(Mutant mutant, long test, String source) {
    /** Runs the test that shows it. */
    Outcome replay() {
        return mutant.run(test);
    }

    /**
     * Whether this test shows it. Where nothing was ever done there is nothing to see, and some checkers call that
     * invalid.
     */
    boolean isFoundIn(Outcome outcome) {
        return mutant.isCaughtIn(outcome) && outcome.history().clientOps().anyMatch(op -> op.type() == OpType.OK);
    }

    @Override
    public String toString() {
        return mutant.toString();
    }
}
