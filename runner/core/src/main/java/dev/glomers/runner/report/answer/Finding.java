package dev.glomers.runner.report.answer;

import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.Sample;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What one axis does to one metric in the settings of a case. Its sentence, chart and table have the same figures. */
public final class Finding {
    /** The name of the mean over settings in tables and charts. */
    public static final String MEAN = "mean";

    private final CaseSummary summary;
    private final List<Contest> contests;
    private final Metric metric;
    private final List<Contest> settings;
    private final Statement statement;

    private Finding(
            CaseSummary summary, List<Contest> contests, Metric metric, List<Contest> settings, Statement statement) {
        this.summary = summary;
        this.contests = contests;
        this.metric = metric;
        this.settings = settings;
        this.statement = statement;
    }

    static Finding of(CaseSummary summary, List<Contest> contests, Metric metric) {
        boolean isRanking = isRanking(summary) && !metric.countsViolations();
        List<Integer> eligible = isRanking ? competitors(summary) : summary.by().indexes();
        PlainSentences plain = new PlainSentences(summary, contests, metric);
        Optional<Statement> fact = plain.fact();
        boolean isRestricted = eligible.size() < summary.by().size();
        return Comparison.of(summary, contests, eligible, metric)
                .filter(any -> summary.isComparable() && fact.isEmpty())
                .map(it -> new Finding(summary, contests, metric, it.settings(), compare(it, isRanking, isRestricted)))
                .orElseGet(() ->
                        new Finding(summary, contests, metric, contests, fact.orElseGet(() -> plain.range(eligible))));
    }

    private static Statement compare(Comparison comparison, boolean isRanking, boolean isRestricted) {
        Dimension axis = comparison.axis();
        if (axis.isNumeric()) {
            return new TrendSentences(comparison).statement();
        }
        if (axis.isAbsenceOfFaults(comparison.first())) {
            return new FaultSentences(comparison).statement();
        }
        if (isRanking || comparison.values().size() > 2) {
            return RankingSentences.of(comparison, isRestricted);
        }
        Effect effect = comparison.effect(comparison.first(), comparison.last());
        Statement statement = effect.statement("%s instead of %s"
                .formatted(Amounts.capitalized(axis.where(comparison.last())), axis.words(comparison.first())));
        return effect.shape() == Effect.Shape.GENERAL
                ? Dependence.of(comparison, effect).addTo(statement, "")
                : statement;
    }

    /** Whether the values of the axis compete, as designs and topologies do. Numbers and faults have effects instead. */
    private static boolean isRanking(CaseSummary summary) {
        Dimension by = summary.by();
        return !by.isNumeric() && !by.isAbsenceOfFaults(0) && (summary.comparesDesigns() || by.size() > 2);
    }

    /** A design with a failed test never competes. One that misses a limit does so only if all others miss one too. */
    private static List<Integer> competitors(CaseSummary summary) {
        List<Alternative> unbroken = Contest.of(summary.cells(), summary.by(), List.of()).alternatives().stream()
                .filter(design -> design.failures() == 0)
                .toList();
        boolean doesAnyPass = unbroken.stream().anyMatch(design -> !design.fallsShort());
        return unbroken.stream()
                .filter(design -> !doesAnyPass || !design.fallsShort())
                .map(Alternative::index)
                .toList();
    }

    /** The same figures with a sentence that compares nothing. */
    Finding saying(Statement other) {
        return new Finding(summary, contests, metric, contests, other);
    }

    public CaseSummary summary() {
        return summary;
    }

    /** All settings, including those that are not compared. */
    public List<Contest> contests() {
        return contests;
    }

    /** The settings that are compared, over which the means are taken. */
    public List<Contest> settings() {
        return settings;
    }

    public Metric metric() {
        return metric;
    }

    Statement statement() {
        return statement;
    }

    /** The answer. It says so if it may be chance. */
    public String sentence() {
        return statement.sentence();
    }

    /** The caveats that change the answer, and so stand beside it. */
    public List<String> caveats() {
        return new Caveats(this).decisive();
    }

    /** Further sentences: on other values, on exceptions, and on what the effect depends. It may be empty. */
    public String details() {
        return String.join(" ", statement.details());
    }

    /** The details and the caveats. */
    public String qualifications() {
        return (details() + " " + String.join(" ", caveats())).strip();
    }

    /** The confidence interval of the main figure; empty unless that is clear. */
    public String evidence() {
        return statement.stated().stream()
                .limit(1)
                .filter(Gap::isClear)
                .map(gap -> Amounts.capitalized(subjectOf(gap) + Amounts.withInterval(gap.change()) + "."))
                .collect(joining());
    }

    /** Says which gap is meant, if the finding names several. */
    private String subjectOf(Gap gap) {
        Dimension by = summary.by();
        boolean isOneOfSeveral = by.isAbsenceOfFaults(gap.from()) && by.size() > 2;
        String where = gap.settings().size() == 1 && settings.size() > 1
                ? gap.settings().get(0).where()
                : "";
        String subject = (where + " " + (isOneOfSeveral ? by.where(gap.to()) : "")).strip();
        return subject.isEmpty() ? "" : subject + ", ";
    }

    /** How to read the figures, and the caveats that do not change the answer. */
    public List<String> notes() {
        return new Caveats(this).others();
    }

    /** The winner in each setting, if that differs between settings. */
    public Optional<AnswerTable> map() {
        return statement.map();
    }

    /** Whether the sentence is about some settings, so that the mean over all would mislead. */
    public boolean dependsOnSetting() {
        return statement.stated().stream().anyMatch(gap -> gap.settings().size() < settings.size());
    }

    /** The axis whose values colour the settings in the chart: one on which the effect depends, or else the designs. */
    public Optional<Dimension> colours() {
        return Stream.of(statement.axis(), summary.designs().filter(axis -> !axis.equals(summary.by())))
                .flatMap(Optional::stream)
                .filter(axis -> axis.size() < MarkStyle.MAX_ALTERNATIVES)
                .findFirst();
    }

    /** The mean of a value of the axis. Empty unless each of these settings has one. */
    public Optional<Double> mean(int value, List<Contest> within) {
        List<Sample> samples =
                within.stream().map(it -> it.at(value).sample(metric)).toList();
        return samples.isEmpty() || samples.stream().anyMatch(sample -> sample.size() == 0)
                ? Optional.empty()
                : Optional.of(Sample.mean(samples));
    }

    /** It has every configuration, and the mean over settings. */
    public AnswerTable table() {
        return new FindingTables(this).ofSettings();
    }

    /** For Markdown: without repeated rows, and only the means if there are too many settings. */
    public AnswerTable textTable() {
        AnswerTable table = table().shortened();
        return table.isLarge() ? briefTable() : table;
    }

    /** Only the means over settings, for a screen that has no room for more. */
    public AnswerTable briefTable() {
        return new FindingTables(this).ofMeans();
    }
}
