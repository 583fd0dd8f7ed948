package dev.glomers.runner.report.format;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The limit of an expectation, in the unit of its metric. */
public record Bound(Metric metric, double value, String text) {
    private static final Pattern LIMIT =
            Pattern.compile("(?:<=|>=|<|>|=)?\\s*(\\d{1,15}(?:\\.\\d{1,9})?)\\s*(us|ms|s|%|)");

    /** Empty for an expectation of the verdict. */
    public static Optional<Bound> of(CellRecord.ExpectationResult expectation) {
        String text = expectation.expected().strip();
        Matcher limit = LIMIT.matcher(text);
        if (!limit.matches()) {
            return Optional.empty();
        }
        double scale = switch (limit.group(2)) {
            case "us" -> 0.001;
            case "s" -> 1000;
            case "%" -> 0.01;
            default -> 1;
        };
        double value = new BigDecimal(limit.group(1))
                .multiply(BigDecimal.valueOf(scale))
                .doubleValue();
        return Metric.of(expectation.metric()).map(it -> new Bound(it, value, text));
    }

    /** How far a measurement is from the limit: {@code 7 % above}; may be empty. */
    String distance(double measurement) {
        return value == 0 || measurement == value
                ? ""
                : Numbers.percent(Math.abs(measurement - value) / value) + (measurement > value ? " above" : " below");
    }
}
