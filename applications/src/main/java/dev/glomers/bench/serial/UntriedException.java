package dev.glomers.bench.serial;

import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.Op;

/** A pair cannot be tried any further. The message is a clause that tells the user why. */
final class UntriedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean isSuspicious;

    UntriedException(String reason) {
        this(reason, false);
    }

    private UntriedException(String reason, boolean isSuspicious) {
        super(reason);
        this.isSuspicious = isSuspicious;
    }

    /** The test's own hold or crash has most likely caused it, so no other test can make up for this one. */
    static UntriedException suspicious(String reason) {
        return new UntriedException(reason, true);
    }

    /** @param when a phrase such as {@code in the set-up} */
    static UntriedException of(Op failed, String when) {
        return new UntriedException(failed.f() + " failed " + when + ": " + Actors.errorIn(failed.extra()));
    }

    boolean isSuspicious() {
        return isSuspicious;
    }

    Observation asNotTested(Obligation obligation) {
        return Observation.notTested(obligation, String.valueOf(getMessage()), "");
    }
}
