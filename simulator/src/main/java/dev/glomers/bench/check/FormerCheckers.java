package dev.glomers.bench.check;

/**
 * Keeps programs working that were compiled with version 1.0.0: they need a method of {@link Checkers} with the old
 * return type.
 */
@SuppressWarnings("deprecation")
abstract class FormerCheckers {
    FormerCheckers() {}

    /** The same as {@link Checkers#of}. */
    public static dev.glomers.bench.checker.Checker of(String workload, CheckOptions options) {
        return Checkers.of(workload, options);
    }
}
