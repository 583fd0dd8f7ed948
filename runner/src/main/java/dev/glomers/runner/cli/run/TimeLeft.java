package dev.glomers.runner.cli.run;

import dev.glomers.runner.run.Timing;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Predicts the rest of a run from its speed so far. Each cell counts with its estimate, since they can differ a hundredfold. */
final class TimeLeft {
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);
    /** The speed of a few short cells says little about the long ones, whose time so far also counts as elapsed. */
    private static final int MIN_DONE_PERCENT = 10;

    private final Map<String, Duration> estimates;
    private final long totalMillis;
    private long doneMillis;
    private Duration lastLogged = Duration.ZERO;

    /** @param estimates how long each cell should take, by id */
    TimeLeft(Map<String, Duration> estimates) {
        this.estimates = estimates;
        this.totalMillis =
                estimates.values().stream().mapToLong(Duration::toMillis).sum();
    }

    long estimateMillis(String cell) {
        return estimates.getOrDefault(cell, Duration.ZERO).toMillis();
    }

    void ended(String cell) {
        doneMillis += estimateMillis(cell);
    }

    /** Empty until enough cells have ended. */
    Optional<Duration> after(Duration elapsed) {
        return doneMillis == 0 || doneMillis * 100 < totalMillis * MIN_DONE_PERCENT
                ? Optional.empty()
                : Optional.of(elapsed.multipliedBy(totalMillis - doneMillis).dividedBy(doneMillis));
    }

    /** A line for output without a progress bar. Empty if the last one is recent, or the run is about to end. */
    Optional<String> nextLogLine(Duration elapsed) {
        Optional<Duration> left = after(elapsed).filter(time -> time.compareTo(LOG_INTERVAL) > 0);
        if (left.isEmpty() || elapsed.minus(lastLogged).compareTo(LOG_INTERVAL) < 0) {
            return Optional.empty();
        }
        lastLogged = elapsed;
        return Optional.of("Progress: about " + Timing.show(left.get()) + " left");
    }
}
