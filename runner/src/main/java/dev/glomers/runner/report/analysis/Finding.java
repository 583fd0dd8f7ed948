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
    /** Within an aspect, what faults do comes before what other conditions do. */
    static final Comparator<Finding> MOST_IMPORTANT_FIRST = comparing(Finding::weight)
            .thenComparing(Finding::aspect)
            .thenComparing(finding -> finding.condition != TestOption.NEMESIS)
            .thenComparing(finding -> -finding.size);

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
