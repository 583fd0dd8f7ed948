package dev.glomers.runner.archive;

import dev.glomers.bench.session.Status;
import java.util.List;
import java.util.stream.Stream;

/** How a test ended. Only the first three are verdicts. The manual shows the comments of the constants. */
public enum CellStatus implements Labeled {
    /** The checkers found no violation. */
    VALID,
    /** The history proves a violation. */
    INVALID,
    /** The checkers could not decide, evidence is missing, or a requested fault never affected a node. */
    UNKNOWN,
    /** A node crashed or did not start, the harness failed, or the engine could not run the test. */
    CRASHED,
    /** The test ran out of memory before its history was judged. */
    OUT_OF_MEMORY,
    /**
     * Glomers stopped the test because it took too much real time. The experiment's key {@code timeout} sets that
     * limit.
     */
    TIMED_OUT,
    /** The results are missing or damaged, although the test has ended. */
    UNREADABLE,
    /** The node could not be built, so the test did not start. */
    NOT_BUILT,
    /** The experiment compares several nodes, and this one has no program for the test. */
    NOT_HANDED_IN,
    /** The run was stopped before the test had a result. {@code glomers run --resume} runs such tests. */
    NOT_RUN,
    /** No response was wrong, but a node stopped answering: its threads are blocked, or it computes without end. */
    HUNG;

    /** The statuses that the files of a run list. {@link #HUNG} needs a test, so that earlier runs keep their files. */
    public static List<CellStatus> listedFor(List<CellRecord> cells) {
        boolean isAnyHung = cells.stream().anyMatch(cell -> cell.status() == HUNG);
        return Stream.of(values()).filter(status -> status != HUNG || isAnyHung).toList();
    }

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

    public boolean isVerdict() {
        return this == VALID || this == INVALID || this == UNKNOWN;
    }

    /** Why a test has no value to compare with a limit, to be read after "because": {@code the test crashed}. */
    public String whyIsMissing(Metric metric) {
        return switch (this) {
            case VALID, INVALID, UNKNOWN ->
                metric.needsFaults()
                        ? "there was nothing to recover from; add when: {nemesis: partition}, or the faults that you test, to the limit"
                        : "the harness reported none";
            case HUNG -> "a node hung";
            case CRASHED -> "the test crashed";
            case OUT_OF_MEMORY -> "the harness ran out of memory";
            case TIMED_OUT -> "the test timed out";
            case UNREADABLE -> "the results can't be read";
            case NOT_BUILT -> "the node was not built";
            case NOT_HANDED_IN -> "no node was handed in";
            case NOT_RUN -> "the test was not run";
        };
    }
}
