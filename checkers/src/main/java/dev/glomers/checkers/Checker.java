package dev.glomers.checkers;

import dev.glomers.checkers.history.History;
import java.util.List;

/** Judges a history. A checker must be deterministic: the same history always gets the same verdict. */
@FunctionalInterface
public interface Checker {
    Verdict check(History history);

    /** Returns a variant with checks that the original in Jepsen lacks, or this checker if there are none. */
    default Checker strict() {
        return this;
    }

    /**
     * Returns a variant for scenarios, which have only a few chosen ops. The variant accepts what correct nodes would
     * also do in such a short history, such as leaving a message unpolled.
     */
    default Checker ofScenario() {
        return this;
    }

    /** Sentences about limits that apply to all verdicts of this checker, such as requests that it ignores. */
    default List<String> warnings() {
        return List.of();
    }

    /** Returns the same checker with these {@link #warnings} in place of its own. */
    default Checker withWarnings(List<String> warnings) {
        return new AdaptedChecker(this, Checker::check, warnings);
    }
}
