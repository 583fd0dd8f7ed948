package dev.glomers.runner.report;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Markdown;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.StatusMark;
import dev.glomers.runner.support.statistics.PassRate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of a node in a challenge: all repetitions, none if it was not planned, and the limit's metric. */
public record ChallengeResult(
        List<CellRecord> cells, @Nullable Metric metric) {
    private static final double ROOM_FOR_MEASUREMENTS = 1e12;

    /** How many of the judged repetitions passed. A node that could not be built failed. */
    public PassRate rate() {
        List<CellRecord> judged =
                cells.stream().filter(cell -> cell.outcome().isDecided()).toList();
        return new PassRate(
                (int) judged.stream()
                        .filter(cell -> cell.outcome() == Outcome.PASSED)
                        .count(),
                judged.size());
    }

    public boolean isPassed() {
        return rate().isPerfect() && !isOpen();
    }

    /** Whether a test may yet fail the node. A challenge that was left out, or a busy machine, is not held against it. */
    boolean isOpen() {
        return cells.stream()
                .anyMatch(cell -> !cell.outcome().isDecided()
                        && cell.status() != CellStatus.NOT_HANDED_IN
                        && cell.grade() != Grade.DISTURBED);
    }

    private boolean hasFailedRepetitions() {
        return cells.size() > 1 && rate().hasFailures();
    }

    /** Empty if the cell was not planned. */
    public Optional<StatusMark> mark() {
        return cells.isEmpty() ? Optional.empty() : Optional.of(StatusMark.ofAll(cells));
    }

    /** The metric's mean over valid tests. */
    private Optional<Double> measurement() {
        return Optional.ofNullable(metric).flatMap(this::figure);
    }

    Optional<Double> figure(Metric of) {
        return Sample.meanOf(
                cells.stream().filter(cell -> cell.status() == CellStatus.VALID).toList(), of);
    }

    /** The pass rate if some repetitions failed, else the measurement. */
    public String text() {
        return hasFailedRepetitions()
                ? rate().ofTotal()
                : measurement()
                        .map(it -> Numbers.figure(Objects.requireNonNull(metric), it, Numbers.limits(cells, metric)))
                        .orElse("");
    }

    /**
     * {@code passed}, {@code missed} for a valid cell beyond a limit, {@code not-judged}, the status, or
     * {@code 3 of 5}.
     */
    public String word() {
        return hasFailedRepetitions()
                ? rate().passes() + " of " + rate().total()
                : telling().map(ChallengeResult::word).orElse("");
    }

    private static String word(CellRecord cell) {
        if (cell.outcome() == Outcome.PASSED) {
            return "passed";
        }
        boolean isOpen = cell.status() == CellStatus.VALID && !cell.outcome().isDecided();
        return isOpen || cell.grade() == Grade.DISTURBED
                ? "not-judged"
                : cell.status() == CellStatus.VALID ? "missed" : cell.status().label();
    }

    /** The first cell with the worst result. */
    Optional<CellRecord> telling() {
        StatusMark worst = StatusMark.ofAll(cells);
        return cells.stream().filter(cell -> StatusMark.of(cell) == worst).findFirst();
    }

    public String signAndText() {
        return mark().map(mark -> mark.sign() + " " + text()).orElse("").strip();
    }

    /** The sign and the text, in Markdown. */
    public String markdown(boolean isLinked) {
        String words = signAndText();
        return linkedCell()
                .filter(cell -> isLinked)
                .map(cell -> Markdown.linkToFile(words, CellPage.href(cell)))
                .orElse(words);
    }

    /** The sort key: first by result, then by measurement. Better results have lower keys. */
    public double order() {
        return mark().map(mark -> mark.ordinal() * ROOM_FOR_MEASUREMENTS).orElse(Double.MAX_VALUE)
                + Math.min(measurement().orElse(0.0), ROOM_FOR_MEASUREMENTS / 2);
    }

    /** The page of the cell with the worst result, relative to the run's directory; empty if nothing ran. */
    public String page(CellAddresses addresses) {
        return linkedCell().map(addresses::of).orElse("");
    }

    private Optional<CellRecord> linkedCell() {
        return telling().filter(cell -> !StatusMark.of(cell).isAbsent());
    }
}
