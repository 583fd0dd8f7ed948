package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;

import dev.glomers.bench.plan.TestOption;
import java.util.Comparator;

/**
 * A statement of the summary about one condition, with what decides its place.
 *
 * @param size orders the statements of the same weight and aspect, the largest first
 */
record EffectStatement(String text, TestOption condition, Weight weight, Aspect aspect, double size) {
    /** The service that faults cost comes before the service that other conditions cost, even if it is less. */
    static final Comparator<EffectStatement> MOST_IMPORTANT_FIRST = comparing(EffectStatement::weight)
            .thenComparing(EffectStatement::aspect)
            .thenComparing(statement -> !statement.isServiceUnderFaults())
            .thenComparing(statement -> -statement.size);

    private boolean isServiceUnderFaults() {
        return condition == TestOption.NEMESIS
                && (aspect == Aspect.OUTAGES || aspect == Aspect.THROUGHPUT || aspect == Aspect.INDETERMINATE);
    }

    enum Weight {
        /** Cells are not valid. */
        FAILURE,
        /** A user would notice the change. */
        MAJOR,
        /** Something stays as it is. */
        STEADY,
        /** The change is small, or adds details to another statement. */
        MINOR,
        /** The change says more about the harness than about the system. */
        HARNESS,
        /** The data cannot tell. */
        UNDECIDED
    }
}
