package dev.glomers.runner.report;

import static java.util.stream.Collectors.joining;

import dev.glomers.bench.check.evidence.BasisText;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.archive.Reuse;
import dev.glomers.runner.archive.RunSummary;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.TunedRun;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.format.CheckedExpectation;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The verdict of a run, what limits it, which tests failed, and how many cells have which mark.
 *
 * @param misses the missed expectations, without the verdicts that the failures name
 */
public record RunConclusion(
        StatusMark mark,
        String headline,
        List<String> sentences,
        List<FailedTests> failures,
        List<MissedExpectation> misses,
        Map<StatusMark, Integer> marks) {
    /** More lines than this would push the charts off the first screen. */
    public static final int MAX_LINES = 6;

    public record MissedExpectation(CellRecord cell, String words, boolean isJudgedLimit) {}

    static RunConclusion of(Variation variation) {
        List<CellRecord> cells = variation.cells();
        Optional<NodeTable> nodes = NodeTable.of(variation);
        Optional<TunedRun> tuned = TunedRun.of(variation.run());
        // The page of each node shows what it missed, and a tuning tries what lies beyond the limits.
        List<CellRecord> listed = nodes.isPresent() || tuned.isPresent() ? List.of() : cells;
        List<String> sentences = new ArrayList<>();
        if (variation.run().manifest().end() == null) {
            sentences.add("This run is incomplete: it was interrupted, or is still running.");
        }
        if (variation.run().manifest().argv().contains(RunSummary.QUICK)) {
            sentences.add("This is a quick run: --quick shortened its tests.");
        }
        long disturbed =
                cells.stream().filter(cell -> cell.grade() == Grade.DISTURBED).count();
        if (disturbed > 0) {
            sentences.add(
                    "Other programs kept the machine busy during %s, so limits that were missed there are not judged."
                            .formatted(Plural.of(disturbed, "test")));
        }
        faultsThatMetNothing(cells).ifPresent(sentences::add);
        Reuse.origins(variation.run()).ifPresent(sentences::add);
        RunVerdict verdict = RunVerdict.of(cells);
        Optional<String> ownHeadline = tuned.map(TunedRun::headline).or(() -> nodes.map(NodeTable::headline));
        if (ownHeadline.isPresent()) {
            sentences.add(verdict.words());
        }
        List<FailedTests> failures = new ArrayList<>(FailedTests.of(listed));
        List<CaseSummary> cases = CaseSummary.of(variation);
        repeatedDesigns(variation, cases).ifPresent(sentences::add);
        // Beside other cases, the answer of a case says enough about a failure that was expected.
        failures.removeIf(failed -> failed.isExpected()
                && cases.size() > 1
                && cases.stream().anyMatch(it -> it.isComparable() && it.cells().contains(failed.first())));
        StatusMark mark = tuned.flatMap(TunedRun::best).isPresent() ? StatusMark.GOOD : verdict.mark();
        Optional<String> broken = ProgramFates.of(variation.run()).failure();
        return new RunConclusion(
                broken.isPresent() ? StatusMark.BAD : mark,
                broken.map(it -> SafeText.visible(it) + " ").orElse("") + ownHeadline.orElse(verdict.words()),
                sentences,
                failures,
                misses(listed),
                StatusMark.count(cells));
    }

    /** Says why the findings leave out some tests. */
    private static Optional<String> repeatedDesigns(Variation variation, List<CaseSummary> cases) {
        Set<String> compared = cases.stream()
                .flatMap(summary -> summary.cells().stream())
                .map(CellRecord::id)
                .collect(Collectors.toSet());
        List<String> others = variation.groups().stream()
                .filter(group -> !compared.contains(group.first().id()))
                .map(group -> SafeText.visible(variation.groupLabel(group)))
                .toList();
        String sentence = "Not compared, because another design has the same node: %s.";
        return others.isEmpty() ? Optional.empty() : Optional.of(sentence.formatted(Enumeration.some(others, 3)));
    }

    /** The sentence of screens and reports about the valid tests in which a fault affected no message. */
    public static Optional<String> faultsThatMetNothing(List<CellRecord> cells) {
        return BasisText.metNothing(
                cells.stream().map(CellRecord::basis).filter(Objects::nonNull).toList());
    }

    public List<FailedTests> firstFailures() {
        return failures.subList(0, Math.min(MAX_LINES, failures.size()));
    }

    /** Names the failures that have no line of their own; empty if there are none. */
    public String furtherFailures() {
        return failures.size() <= MAX_LINES
                ? ""
                : Cut.at(
                        failures.stream()
                                .skip(MAX_LINES)
                                .map(FailedTests::label)
                                .distinct()
                                .collect(joining("; ", "Tests also failed in: ", ".")),
                        300);
    }

    private static List<MissedExpectation> misses(List<CellRecord> cells) {
        List<MissedExpectation> misses = new ArrayList<>();
        for (CellRecord cell : cells) {
            for (CellRecord.ExpectationResult expectation : cell.expectations()) {
                boolean isFailure = cell.status().isStarted()
                        && cell.status() != CellStatus.VALID
                        && expectation.found().equals(cell.status().label());
                if (!expectation.met() && !isFailure) {
                    String words = CheckedExpectation.of(cell, expectation).describe();
                    misses.add(new MissedExpectation(
                            cell,
                            cell.grade() == Grade.DISTURBED ? words + ", not judged" : words,
                            Variant.isMeasured(cell)
                                    && Metric.of(expectation.metric()).isPresent()));
                }
            }
        }
        return misses;
    }
}
