package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.TunedRun;
import dev.glomers.runner.report.analysis.Variation;
import java.util.List;
import java.util.Optional;

/**
 * What a case has shown along one axis. It does not depend on the other cases of the run.
 *
 * @param failures sentences on the tests that fail or miss a limit, which come before any figure
 */
public record Answer(CaseSummary summary, List<String> failures, List<Finding> findings) {
    private static final int MIN_ADVISED_REPEATS = 5;

    /** An answer for each summary that the user has asked for, or that varies something. Comparisons of designs come early. */
    public static List<Answer> of(Variation variation) {
        boolean isMatrix = CaseSummary.isMatrix(variation);
        Optional<TunedRun> tuned = TunedRun.of(variation.run());
        return CaseSummary.of(variation).stream()
                .filter(it -> it.isChosen() || isMatrix && it.isComparable())
                .filter(it ->
                        it.cells().stream().anyMatch(cell -> !cell.metrics().isEmpty()))
                .sorted(comparing(it -> !it.isChosen() && !it.comparesDesigns()))
                .map(summary -> tuned.map(it -> ofTuning(summary, it)).orElseGet(() -> of(summary)))
                .toList();
    }

    private static Answer of(CaseSummary summary) {
        List<Contest> contests = Contest.along(summary.by(), summary);
        return new Answer(
                summary,
                Shortfalls.of(summary),
                summary.metrics().stream()
                        .map(metric -> Finding.of(summary, contests, metric))
                        .toList());
    }

    /** A tuning tries what lies beyond the limits, and many of its candidates are nearly alike, so only its choice matters. */
    private static Answer ofTuning(CaseSummary summary, TunedRun tuned) {
        List<Finding> findings = of(summary).findings().stream()
                .map(it -> it.saying(it.metric() == tuned.cost() ? Statement.plain(tuned.headline()) : it.range()))
                .toList();
        return new Answer(summary, List.of(), findings);
    }

    /** Empty if the answer covers the whole run. */
    public String name() {
        return summary.name();
    }

    public List<CellRecord> cells() {
        return summary.cells();
    }

    /** Whether a sentence names a difference that more repeats may decide. */
    public boolean isOpen() {
        return findings.stream().anyMatch(Finding::isOpen);
    }

    /** The number of repeats to try next. */
    public int moreRepeats() {
        return Math.max(
                MIN_ADVISED_REPEATS, 2 * cells().size() / CellGroup.of(cells()).size());
    }

    /** The line of an experiment that asks for this answer. */
    public String key() {
        return "report: {metrics: [%s], by: %s}"
                .formatted(
                        summary.metrics().stream().map(Metric::label).collect(joining(", ")),
                        summary.by().name());
    }
}
