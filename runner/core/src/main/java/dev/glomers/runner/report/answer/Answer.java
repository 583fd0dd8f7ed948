package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.TunedRun;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.format.Bound;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a case has shown along one axis. It does not depend on the other cases of the run.
 *
 * @param failures sentences on the tests that fail, and on missed limits that no choice tells of. They come before any figure
 * @param choice what the limits leave of the axis. It comes before the findings
 */
public record Answer(CaseSummary summary, List<String> failures, Optional<Choice> choice, List<Finding> findings) {
    /** An answer for each summary that the user has asked for, or that varies something. Comparisons of designs come early. */
    public static List<Answer> of(Variation variation) {
        boolean isMatrix = CaseSummary.isMatrix(variation);
        Optional<TunedRun> tuned = TunedRun.of(variation.run());
        return CaseSummary.of(variation).stream()
                .filter(it -> it.isChosen() || isMatrix && it.isComparable())
                .filter(it ->
                        it.cells().stream().anyMatch(cell -> !cell.metrics().isEmpty()))
                .sorted(comparing((CaseSummary it) -> !it.isChosen()).thenComparing(it -> !it.comparesDesigns()))
                .map(summary -> tuned.map(it -> ofTuning(summary, it)).orElseGet(() -> of(summary)))
                .toList();
    }

    private static Answer of(CaseSummary summary) {
        List<Contest> contests = Contest.along(summary.by(), summary);
        Optional<Choice> choice = LimitSentences.of(summary, contests);
        return new Answer(
                summary,
                Shortfalls.of(summary, choice.isEmpty()),
                choice,
                summary.metrics().stream()
                        .map(metric -> Finding.of(summary, contests, metric))
                        .toList());
    }

    /** A tuning tries what lies beyond the limits, and many of its candidates are nearly alike, so only its choice matters. */
    private static Answer ofTuning(CaseSummary summary, TunedRun tuned) {
        List<Finding> findings = of(summary).findings().stream()
                .map(it -> it.saying(
                        it.metric() == tuned.cost()
                                ? Statement.plain(tuned.headline())
                                : new PlainSentences(summary, it.contests(), it.metric())
                                        .range(summary.by().indexes())))
                .toList();
        return new Answer(summary, List.of(), Optional.empty(), findings);
    }

    /**
     * The configurations whose further repeats could change an answer that the experiment has asked for. Both sides of
     * each undecided difference are among them. Empty if all is decided.
     */
    public static List<CellGroup> undecided(Run run) {
        return CellGroup.of(of(Variation.of(run)).stream()
                .filter(answer -> answer.summary().isChosen())
                .flatMap(Answer::undecided)
                .flatMap(configuration -> configuration.cells().stream())
                .toList());
    }

    Stream<Alternative> undecided() {
        Stream<Alternative> ofFindings = findings.stream()
                .flatMap(finding -> finding.statement().undecided().stream())
                .flatMap(Gap::configurations);
        Stream<Alternative> all = Stream.concat(choice.stream().flatMap(it -> it.undecided().stream()), ofFindings);
        return CellGroup.by(all.toList(), it -> it.cells().get(0).id()).values().stream()
                .map(alike -> alike.get(0));
    }

    /** The answer in one line: the choice, or else the first finding. */
    public String lead() {
        return choice.map(Choice::sentence).orElseGet(() -> findings.get(0).sentence());
    }

    /** Whether the test has only crossed a limit that the choice has found, so that it needs no diagnosis. */
    public boolean explains(CellRecord test) {
        List<CellRecord.ExpectationResult> missed = Alternative.missedLimits(test);
        return choice.filter(Choice::exists).isPresent()
                && !missed.isEmpty()
                && missed.size()
                        == test.expectations().stream().filter(it -> !it.met()).count()
                && missed.stream()
                        .flatMap(it -> Bound.of(it).stream())
                        .noneMatch(it -> it.metric().countsViolations())
                && summary.cells().contains(test);
    }

    /** Empty if the answer covers the whole run. */
    public String name() {
        return summary.name();
    }

    /** What precedes a sentence that stands among those of other cases: {@code "broadcast: "}. */
    public String prefix() {
        return name().isEmpty() ? "" : name() + ": ";
    }

    public List<CellRecord> cells() {
        return summary.cells();
    }

    /** The line of an experiment that asks for this answer. */
    public String key() {
        return "report: {metrics: [%s], by: %s}"
                .formatted(
                        summary.metrics().stream().map(Metric::label).collect(joining(", ")),
                        summary.by().name());
    }
}
