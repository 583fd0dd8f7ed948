package dev.glomers.runner.report.format;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import java.util.Optional;

/** An expectation for readers: {@code < 2 s}, {@code 2,140 ms}, {@code 7 % above}. The distance may be empty. */
public record CheckedExpectation(
        String metric, String expected, String found, String distance, boolean met, boolean isMissing) {
    public static CheckedExpectation of(CellRecord cell, CellRecord.ExpectationResult expectation) {
        Optional<Metric> metric = Metric.of(expectation.metric());
        Double measurement = metric.map(cell::metric).orElse(null);
        boolean isMissing = metric.isPresent() && measurement == null;
        String found = isMissing
                ? "no value because " + cell.status().whyIsMissing(metric.get())
                : metric.map(it -> Numbers.withUnitOf(cell, it)).orElse(expectation.found());
        String distance = expectation.met() || measurement == null
                ? ""
                : Bound.of(expectation)
                        .map(limit -> limit.distance(measurement))
                        .orElse("");
        return new CheckedExpectation(
                expectation.metric(), expectation.expected(), found, distance, expectation.met(), isMissing);
    }

    /** {@code stable-latency.max is 2,140 ms, expected < 2 s: 7 % above} */
    public String describe() {
        String words = "%s %s %s, expected %s".formatted(metric, isMissing ? "has" : "is", found, expected);
        return distance.isEmpty() ? words : words + ": " + distance;
    }

    /** {@code 2,140 ms, 7 % above}; empty if it repeats the expectation. */
    public String foundInWords() {
        return found.equals(expected) ? "" : distance.isEmpty() ? found : found + ", " + distance;
    }
}
