package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;

import dev.glomers.bench.plan.TestOption;
import java.util.Comparator;

/**
 * A statement of the summary about one condition, with what decides its place.
 *
 * @param size orders the findings of the same weight and aspect, the largest first
 */
record Finding(String text, TestOption condition, Weight weight, Aspect aspect, double size) {
    /** The service that faults cost comes before the service that other conditions cost, even if it is less. */
    static final Comparator<Finding> MOST_IMPORTANT_FIRST = comparing(Finding::weight)
            .thenComparing(Finding::aspect)
            .thenComparing(finding -> !finding.isServiceUnderFaults())
            .thenComparing(finding -> -finding.size);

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
        /** The change is small, or adds details to another finding. */
        MINOR,
        /** The change says more about the harness than about the system. */
        HARNESS,
        /** The data cannot tell. */
        UNDECIDED
    }
}
