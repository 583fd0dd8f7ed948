package dev.glomers.runner.cli.run;

import dev.glomers.runner.report.format.Numbers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Predicts the rest of a run from its speed so far. Each test counts with its estimate, since they can differ a hundredfold. */
final class TimeLeft {
    /** The speed of a few short tests says little about the long ones, whose time so far also counts as elapsed. */
    private static final int MIN_DONE_PERCENT = 10;

    private final Map<String, Duration> estimates;
    private final Duration planned;
    private final long totalMillis;
    private long doneMillis;

    /** The estimates are by the id of the test. The planned time of the whole run counts until enough tests have ended. */
    TimeLeft(Map<String, Duration> estimates, Duration planned) {
        this.estimates = new LinkedHashMap<>(estimates);
        this.planned = planned;
        this.totalMillis =
                estimates.values().stream().mapToLong(Duration::toMillis).sum();
    }

    int tests() {
        return estimates.size();
    }

    /** Counts half of a test as done. Its search for races takes about as long again. */
    void halve(String cell) {
        estimates.computeIfPresent(cell, (id, estimate) -> estimate.dividedBy(2));
        ended(cell);
    }

    void ended(String cell) {
        doneMillis += estimates.getOrDefault(cell, Duration.ZERO).toMillis();
    }

    Duration after(Duration elapsed) {
        return doneMillis == 0 || doneMillis * 100 < totalMillis * MIN_DONE_PERCENT
                ? planned.minus(elapsed)
                : elapsed.multipliedBy(totalMillis - doneMillis).dividedBy(doneMillis);
    }

    /** Continues a line of progress. Empty once the prediction has run out. */
    static String clause(Duration left) {
        return left.toSeconds() < 1 ? "" : ", about " + Numbers.duration(left.withNanos(0)) + " left";
    }
}
