package dev.glomers.runner.experiment;

import dev.glomers.bench.explain.Signature;
import dev.glomers.runner.archive.CellRecord.ExpectationResult;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An expectation for a cell. */
public sealed interface Expectation {
    /** {@code verdict} or a metric's name. */
    String metric();

    ExpectationResult check(CellStatus status, SortedMap<String, Double> metrics);

    /** Whether it asks for nothing but a valid verdict, and no lost or duplicated values. */
    default boolean asksOnlyForValidity() {
        return this instanceof Figure figure
                ? figure.forbidsViolations()
                : this instanceof Verdict verdict && verdict.expected() == CellStatus.VALID;
    }

    /** The expectation that an archived cell was graded by; empty if no experiment or flag sets it. */
    static Optional<Expectation> of(ExpectationResult result) {
        if (result.equals(Outcome.OTHER_CONFIGURATION)) {
            return Optional.of(new Unjudged("Some limits cannot be judged, because flags have changed this test."));
        }
        if (result.metric().equals(Verdict.KEY)) {
            String label = result.expected().split(ExpectationResult.BEFORE_FAILURE, -1)[0];
            return Stream.of(CellStatus.values())
                    .filter(status -> status.label().equals(label))
                    .findFirst()
                    .map(status -> new Verdict(status, result.expectedFailures()));
        }
        return Metric.of(result.metric())
                .flatMap(metric -> Limit.parse(result.expected(), metric).map(limit -> new Figure(metric, limit)));
    }

    /** @param failures the kinds and the patterns of signatures that the test may have; empty for any */
    record Verdict(CellStatus expected, List<String> failures) implements Expectation {
        public static final String KEY = "verdict";

        public Verdict(CellStatus expected) {
            this(expected, List.of());
        }

        public boolean allows(Signature failure) {
            return failures.isEmpty()
                    || failures.stream().anyMatch(each -> each.equals(failure.kind()) || failure.matches(each));
        }

        /** A status with its failures, as a result has it. */
        public static String describe(CellStatus status, List<?> failures) {
            return status.label()
                    + failures.stream()
                            .map(each -> ExpectationResult.BEFORE_FAILURE + each)
                            .collect(Collectors.joining());
        }

        @Override
        public String metric() {
            return KEY;
        }

        @Override
        public ExpectationResult check(CellStatus status, SortedMap<String, Double> metrics) {
            return new ExpectationResult(KEY, describe(expected, failures), status.label(), status == expected);
        }
    }

    /**
     * Stands for limits that a flag has made meaningless. No test meets it, and it leaves a test undecided.
     *
     * @param why a sentence that names the limits and the flags
     */
    record Unjudged(String why) implements Expectation {
        @Override
        public String metric() {
            return Outcome.OTHER_CONFIGURATION.metric();
        }

        @Override
        public ExpectationResult check(CellStatus status, SortedMap<String, Double> metrics) {
            return Outcome.OTHER_CONFIGURATION;
        }
    }

    /** A limit for a metric. A missing metric fails every limit. */
    record Figure(Metric of, Limit limit) implements Expectation {
        boolean forbidsViolations() {
            return of.countsViolations() && limit.isMetBy(0) && !limit.isMetBy(1);
        }

        @Override
        public String metric() {
            return of.label();
        }

        @Override
        public ExpectationResult check(CellStatus status, SortedMap<String, Double> metrics) {
            Double measurement = metrics.get(of.label());
            return measurement == null
                    ? new ExpectationResult(of.label(), limit.text(), "nothing", false)
                    : new ExpectationResult(
                            of.label(), limit.text(), limit.showBeside(of, measurement), limit.isMetBy(measurement));
        }
    }
}
