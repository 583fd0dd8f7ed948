package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Labeled;

/** What the evidence says about a verdict or a metric of a cell in two runs. Tables list their rows in this order. */
public enum Judgement implements Labeled {
    REGRESSION("✗", "regression"),
    /** The cell fails now, and never did in the base. But the base may have the same bug, and other luck. */
    NEW_FAILURE("!", "new failure"),
    /** Between two engines, neither of which is the better one. */
    DIFFERENT("≠", "different"),
    IMPROVEMENT("✓", "improvement"),
    UNDECIDED("?", "may be chance"),
    /** Negligible, between two engines. */
    CLOSE(" ", "close"),
    NEGLIGIBLE(" ", "negligible"),
    /** The harness or the clock explains the difference. */
    NOT_COMPARABLE(" ", "not comparable"),
    /** In one of the runs, the cell is unfinished or undecided. */
    NOT_JUDGED(" ", "not judged"),
    SAME(" ", "same");

    private final String sign;
    private final String words;

    Judgement(String sign, String words) {
        this.sign = sign;
        this.words = words;
    }

    public String words() {
        return words;
    }

    /** Whether it adds something to a ratio in a table of all metrics. */
    public boolean isTelling() {
        return this != UNDECIDED && this != CLOSE && this != NEGLIGIBLE;
    }

    /** {@code ✗ regression}. */
    public String marked() {
        return (sign + " " + words).strip();
    }

    boolean needsMoreSeeds() {
        return this == UNDECIDED || this == NEW_FAILURE;
    }
}
