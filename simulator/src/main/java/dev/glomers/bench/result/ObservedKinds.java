package dev.glomers.bench.result;

import dev.glomers.checkers.AnomalyKind;

/** The kinds of anomalies that the simulator observes itself, beside those that the checkers find. */
public final class ObservedKinds {
    /** The part of the results that lists the assertions. */
    public static final String ASSERTIONS = "assertions";

    /** The part of the results that lists the races. */
    public static final String DATA_RACES = "data-races";

    public static final AnomalyKind FAILED_ASSERTION =
            new AnomalyKind("failed-assertion", "A node reported that one of its own assertions did not hold.");
    public static final AnomalyKind DATA_RACE = new AnomalyKind(
            "data-race", "The race detector of a node reported two accesses to memory without synchronization.");
    public static final AnomalyKind UNCAUGHT_EXCEPTION = new AnomalyKind(
            "uncaught-exception", "A handler, a timer task or a callback of a Java protocol threw an exception.");
    public static final AnomalyKind SERVER_ERROR =
            new AnomalyKind("server-error", "A server responded with a 5xx status, although there had been no fault.");
    public static final AnomalyKind NO_RECOVERY = new AnomalyKind(
            "no-recovery", "A server kept responding with a 5xx status long after all faults had ended.");

    private ObservedKinds() {}
}
