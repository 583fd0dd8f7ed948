package dev.glomers.runner.archive;

import dev.glomers.bench.session.Status;

/** How a test ended. Only the first three are verdicts. statuses.txt describes each constant for users. */
public enum CellStatus implements Labeled {
    VALID,
    INVALID,
    UNKNOWN,
    CRASHED,
    OUT_OF_MEMORY,
    TIMED_OUT,
    UNREADABLE,
    NOT_BUILT,
    NOT_HANDED_IN,
    NOT_RUN,
    HUNG;

    public static CellStatus of(Status status) {
        return switch (status) {
            case VALID -> VALID;
            case INVALID -> INVALID;
            case UNKNOWN -> UNKNOWN;
            case HUNG -> HUNG;
            case CRASHED -> CRASHED;
        };
    }

    public boolean isStarted() {
        return this != NOT_BUILT && this != NOT_HANDED_IN && this != NOT_RUN;
    }

    /** Whether Glomers or the machine ended the test or lost its results, which can happen to correct nodes. */
    public boolean isCutOff() {
        return this == TIMED_OUT || this == OUT_OF_MEMORY || this == UNREADABLE;
    }

    public boolean isVerdict() {
        return this == VALID || this == INVALID || this == UNKNOWN;
    }

    /** Why a test has no value to compare with a limit, to be read after "because": {@code the test crashed}. */
    public String whyIsMissing(Metric metric) {
        return switch (this) {
            case VALID, INVALID, UNKNOWN -> {
                if (metric.isPropagationTime()) {
                    yield "the values could not be followed to all nodes; glomers help propagation-time.p50 lists the causes";
                }
                if (metric == Metric.RECOVERS_MAJORITY) {
                    yield "no request reached a majority while a minority was cut off, killed or paused; with"
                            + " nemesis-timing: regular, each of these faults hits one node";
                }
                yield metric.needsFaults()
                        ? "there was nothing to recover from; add when: {nemesis: partition}, or the faults that you test, to the limit"
                        : "the engine reported none";
            }
            case HUNG -> "a node hung";
            case CRASHED -> "the test crashed";
            case OUT_OF_MEMORY -> "the engine ran out of memory";
            case TIMED_OUT -> "the test timed out";
            case UNREADABLE -> "the results can't be read";
            case NOT_BUILT -> "the node was not built";
            case NOT_HANDED_IN -> "no node was handed in";
            case NOT_RUN -> "the test was not run";
        };
    }
}
