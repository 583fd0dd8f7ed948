package dev.glomers.runner.report.compare;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.Labeled;

/** What the evidence says about a verdict or a metric of a cell in two runs. Tables list their rows in this order. */
public enum Judgement implements Labeled {
    REGRESSION("✗", "regression"),
    /** The cell fails now, and never did in the base. But the base may have the same bug, and other luck. */
    NEW_FAILURE("!", "new failure"),
    /** Between two engines, neither of which is the better one. */
    DIFFERENT("≠", "different"),
    IMPROVEMENT("✓", "improvement"),
    UNDECIDED("?", "undecided"),
    /** Negligible, between two engines. */
    CLOSE(" ", "close"),
    NEGLIGIBLE(" ", "negligible"),
    /** The harness or the clock explains the difference. */
    NOT_COMPARABLE(" ", "not comparable"),
    /** One of the runs did not run the cell, or the machine was busy. */
    NOT_JUDGED(" ", "not judged"),
    SAME(" ", "same");

    private final String sign;
    private final String words;

    Judgement(String sign, String words) {
        this.sign = sign;
        this.words = words;
    }

    /** For readers who see no colours. */
    public String sign() {
        return sign;
    }

    public String words() {
        return words;
    }

    /** {@code 2 regressions}, {@code 3 undecided}. */
    String counted(long count) {
        return switch (this) {
            case REGRESSION, NEW_FAILURE, IMPROVEMENT -> Plural.of(count, words);
            case SAME -> count + " the same";
            default -> count + " " + words;
        };
    }

    /** {@code ✗ regression}. */
    public String marked() {
        return (sign + " " + words).strip();
    }

    boolean needsMoreSeeds() {
        return this == UNDECIDED || this == NEW_FAILURE;
    }
}
