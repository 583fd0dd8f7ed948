package dev.glomers.bench.cli.screen;

import dev.glomers.bench.result.TestResult;

/** The exit codes of {@code maelstrom test}, which the bench uses too. */
public final class ExitCodes {
    public static final int VALID = 0;
    /** The history is invalid, or a node hangs. */
    public static final int INVALID = 1;
    /** The checkers could not decide, evidence is missing, or a fault never hit a node. */
    public static final int UNKNOWN = 2;
    /** The arguments are wrong, or the file to check is not a history. */
    public static final int BAD_ARGUMENTS = 254;
    /** A node or the harness crashed, or a node computes without end. */
    public static final int CRASHED = 255;

    private ExitCodes() {}

    public static int of(TestResult result) {
        return switch (result.status()) {
            case VALID -> VALID;
            case INVALID -> INVALID;
            case UNKNOWN -> UNKNOWN;
            case HUNG -> result.verdict().isPresent() ? INVALID : CRASHED;
            case CRASHED -> CRASHED;
        };
    }
}
