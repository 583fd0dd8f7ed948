package dev.glomers.bench.session;

import java.util.Locale;

/** How a test ended. Every command and the Java API report the same status for the same test. */
public enum Status {
    /** The checkers found no anomaly, and the test has the evidence to support that. */
    VALID,
    /** A checker found an anomaly, or a node reported a broken assertion or a data race. */
    INVALID,
    /** The checkers could not decide, evidence is missing, or a requested fault never affected a node. */
    UNKNOWN,
    /** No response was wrong, but a node stopped answering: its threads are blocked, or it computes without end. */
    HUNG,
    /** The test ended early, because a node crashed or never became ready. */
    CRASHED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
