package dev.glomers.runner.report.answer;

import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.analysis.FaultCases;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.effects.ComparisonFamily;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import java.util.ArrayList;
import java.util.List;

/**
 * The comparison of a case's metrics along one axis.
 *
 * @param contests along the compared axis
 * @param family all comparisons of the report, including those of its other cases
 */
public record CaseAnswer(CaseSummary summary, List<Contest> contests, ComparisonFamily family) implements Answer {
    /** The pairs of a longer sweep are counted, but not all tested, since they grow with the square of its values. */
    private static final int MAX_REFERENCES = 8;

    private static final int MIN_ADVISED_REPEATS = 5;

    /** An answer for each summary that the user has asked for, or that varies something. */
    public static List<CaseAnswer> of(Variation variation) {
        boolean isMatrix = CaseSummary.isMatrix(variation);
        List<String> onlyInGrid = FaultCases.of(variation).withoutCharts();
        List<CaseSummary> summaries = CaseSummary.of(variation).stream()
                .filter(it -> it.isChosen() || isMatrix && it.isComparable() && !onlyInGrid.contains(it.name()))
                .filter(it ->
                        it.cells().stream().anyMatch(cell -> !cell.metrics().isEmpty()))
                .toList();
        ComparisonFamily family = family(summaries);
        return summaries.stream()
                .map(it -> new CaseAnswer(it, Contest.along(it.by(), it), family))
                .toList();
    }

    /** Sentences pick the best and the worst values after seeing the results, so all pairs count. */
    private static ComparisonFamily family(List<CaseSummary> summaries) {
        List<ComparisonFamily.Member> members = new ArrayList<>();
        long pairs = 0;
        for (CaseSummary summary : summaries) {
            for (Contest contest : summary.comparedAxes().stream()
                    .flatMap(axis -> Contest.along(axis, summary).stream())
                    .toList()) {
                for (Metric metric : summary.metrics()) {
                    long count = contest.measured(metric).size();
                    pairs += count * (count - 1) / 2;
                    members.addAll(contest.pairs(metric, MAX_REFERENCES));
                }
            }
        }
        return ComparisonFamily.of(members, pairs - members.size());
    }

    @Override
    public String name() {
        return summary.name();
    }

    @Override
    public List<CellRecord> cells() {
        return summary.cells();
    }

    boolean leads() {
        return summary.isChosen() || comparesDesigns();
    }

    boolean comparesDesigns() {
        return summary.designs().filter(summary.by()::equals).isPresent();
    }

    /** Whether the values of the axis compete, as designs and topologies do. Numbers and faults have an effect instead. */
    boolean picksBest() {
        Dimension by = summary.by();
        return comparesDesigns()
                || !by.isNumeric() && by.size() > 2 && !by.name().equals(Axes.NEMESIS);
    }

    /** What passes comes first, since the cost of a design matters only if it works. */
    @Override
    public List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        if (summary.by().isNumeric()) {
            sentences.addAll(new Thresholds(summary.by(), contests).sentences());
            if (new TableLayout(this).flattersLimit()) {
                sentences.add(
                        "That is by Maelstrom's measure, which is too low here. With overtaking: true, a limit may fail sooner.");
            }
        } else {
            Shortfalls.survivors(summary).ifPresent(sentences::add);
            sentences.addAll(Shortfalls.sentences(cells()));
        }
        summary.metrics().forEach(metric -> findings(metric).forEach(it -> sentences.add(it.text())));
        if (picksBest() && summary.isChosen() && !summary.by().isNumeric()) {
            new Tradeoffs(contests, summary.metrics()).sentence().ifPresent(sentences::add);
        }
        if (comparesDesigns() && summary.isChosen()) {
            DesignOrder.otherLead(contests, summary.metrics(), family).ifPresent(sentences::add);
        }
        return sentences;
    }

    private List<Finding> findings(Metric metric) {
        List<Double> values = new CellGroup(cells()).figures(metric);
        if (values.isEmpty()) {
            return List.of(new Finding("No test measured " + metric.label() + ".", false));
        }
        if (values.size() > 1
                && cells().stream().noneMatch(CellRecord::showsBrokenNodes)
                && values.stream().distinct().count() == 1) {
            String tests = values.size() + (values.size() == cells().size() ? " tests." : " tests that measured it.");
            String value = Numbers.mean(metric, values.get(0));
            return List.of(new Finding("The " + metric.words() + " stayed at " + value + " in all " + tests, false));
        }
        List<Finding> findings = new ArrayList<>();
        // Along numbers, the growth already shows which end is best in each further metric.
        if (picksBest()
                && (!summary.by().isNumeric() || metric == summary.metrics().get(0))) {
            new DesignOrder(contests, metric, family).leaders().ifPresent(findings::add);
        }
        if (summary.isComparable() && (!comparesDesigns() || summary.by().isNumeric())) {
            new AxisEffect(summary.by(), contests, metric, family).sentence().ifPresent(findings::add);
        }
        summary.designs()
                .flatMap(designs -> new DesignOrder(Contest.along(designs, summary), metric, family).reversal())
                .ifPresent(findings::add);
        return findings;
    }

    /** Whether a sentence names a difference that more repeats may decide. */
    public boolean isOpen() {
        return summary.metrics().stream()
                .flatMap(metric -> findings(metric).stream())
                .anyMatch(Finding::isOpen);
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

    @Override
    public AnswerTable table() {
        return new TableLayout(this).table();
    }
}
