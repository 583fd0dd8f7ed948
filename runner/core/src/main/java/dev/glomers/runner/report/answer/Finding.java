package dev.glomers.runner.report.answer;

import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MeanScale;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Sample;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What one axis does to one metric in all settings of a case together. It has a sentence, a chart and a table.
 *
 * @param contests all settings, including those that are not compared
 * @param comparison empty if no two values have valid tests in the same setting
 */
public record Finding(
        CaseSummary summary,
        List<Contest> contests,
        MeanScale scale,
        Optional<Comparison> comparison,
        Statement statement) {
    /** Means that differ by less than this share look equal in a table. */
    private static final double ROUNDING = 0.001;

    static Finding of(CaseSummary summary, List<Contest> contests, Metric metric) {
        List<Double> values = new CellGroup(summary.cells()).figures(metric);
        MeanScale scale = MeanScale.of(metric, values);
        boolean isRanking = isRanking(summary) && !metric.countsViolations();
        List<Integer> eligible = isRanking
                ? competitors(summary)
                : IntStream.range(0, summary.by().size()).boxed().toList();
        Optional<Comparison> comparison =
                Comparison.of(summary, contests, eligible, scale).filter(any -> summary.isComparable());
        Statement statement;
        if (values.size() > 1 && values.stream().distinct().count() == 1) {
            String tests = values.size() == summary.cells().size() ? "tests" : "tests that measured it";
            statement = Statement.plain("The %s is %s in all %s %s."
                    .formatted(
                            metric.quantity(),
                            Amounts.of(metric, values.get(0)),
                            UnitFormat.count(values.size()),
                            tests));
        } else if (metric.countsViolations() && values.stream().anyMatch(value -> value > 0)) {
            statement = violations(metric, values);
        } else if (comparison.isEmpty()) {
            statement = figures(summary.by(), contests, eligible, scale);
        } else {
            statement = isRanking
                            || comparison.get().values().size() > 2
                                    && !hasEffect(
                                            summary.by(),
                                            comparison.get().values().get(0))
                    ? new RankingSentences(comparison.get())
                            .statement(eligible.size() < summary.by().size())
                    : new EffectSentences(comparison.get()).statement();
        }
        return new Finding(summary, contests, scale, comparison, statement);
    }

    /** Whether the values of the axis compete, as designs and topologies do. */
    private static boolean isRanking(CaseSummary summary) {
        Dimension by = summary.by();
        return !hasEffect(by, 0) && (summary.comparesDesigns() || by.size() > 2);
    }

    /** Numbers have an effect, and so do faults if they can be compared with their absence. */
    private static boolean hasEffect(Dimension axis, int firstValue) {
        return axis.isNumeric() || axis.isAbsenceOfFaults(firstValue);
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

    /** A violation is a proof, and needs no statistics. */
    private static Statement violations(Metric metric, List<Double> values) {
        DoubleSummaryStatistics found =
                values.stream().mapToDouble(it -> it).filter(it -> it > 0).summaryStatistics();
        String amount = found.getMin() == found.getMax()
                ? Amounts.of(metric, found.getMax())
                : Amounts.range(metric, found.getMin(), found.getMax());
        long others = values.size() - found.getCount();
        return Statement.plain("The %s is %s in %s%s."
                .formatted(
                        metric.quantity(),
                        amount,
                        Plural.of(found.getCount(), "test"),
                        others == 0 ? "" : ", and 0 in " + Plural.of(others, "other")));
    }

    /** Where nothing can be compared, the figures of the configurations that count. */
    private static Statement figures(Dimension axis, List<Contest> contests, List<Integer> eligible, MeanScale scale) {
        Metric metric = scale.metric();
        List<Alternative> measured = contests.stream()
                .flatMap(contest -> eligible.stream().map(contest.alternatives()::get))
                .filter(tests -> tests.has(metric))
                .toList();
        DoubleSummaryStatistics means =
                measured.stream().mapToDouble(tests -> tests.mean(scale)).summaryStatistics();
        if (means.getCount() == 0) {
            boolean isMeasured =
                    contests.stream().flatMap(it -> it.alternatives().stream()).anyMatch(it -> it.has(metric));
            return Statement.plain(
                    isMeasured
                            ? "Each design fails some tests, so none is best in the " + metric.quantity() + "."
                            : "The " + metric.quantity()
                                    + " was not measured in any configuration whose tests are valid.");
        }
        int first = measured.get(0).index();
        String owner = axis.size() > 1 && measured.stream().allMatch(tests -> tests.index() == first)
                ? " " + axis.where(first)
                : "";
        return Statement.plain(
                means.getMin() == means.getMax()
                        ? "The %s is %s%s.".formatted(metric.quantity(), Amounts.of(metric, means.getMin()), owner)
                        : "The %s ranges from %s%s."
                                .formatted(
                                        metric.quantity(),
                                        Amounts.range(metric, means.getMin(), means.getMax()),
                                        owner));
    }

    /** The figures of all values, without a comparison. */
    Statement range() {
        return figures(
                summary.by(),
                contests,
                IntStream.range(0, summary.by().size()).boxed().toList(),
                scale);
    }

    Finding saying(Statement other) {
        return new Finding(summary, contests, scale, comparison, other);
    }

    public Metric metric() {
        return scale.metric();
    }

    public String sentence() {
        return statement.sentence();
    }

    /** The caveats that change the answer, and so stand beside it. */
    public List<String> caveats() {
        return new Caveats(this).decisive();
    }

    /** What follows the sentence: on what it depends, and the caveats. It may be empty. */
    public String qualifications() {
        return (statement.dependence() + " " + String.join(" ", caveats())).strip();
    }

    /** The confidence interval of the main figure, or why there is none; empty if nothing differs. */
    public String evidence() {
        int settings = comparison.map(it -> it.settings().size()).orElse(1);
        String scope = statement.where().isEmpty() && settings > 1
                ? "averaged over " + settings + " settings"
                : statement.where();
        return statement
                .effect()
                .filter(effect -> effect.size() > ROUNDING)
                .map(effect -> effect.interval().isEmpty()
                        ? "An interval needs " + ChangeRule.FEWEST_REPEATS + " repeats, so chance is not ruled out."
                        : Amounts.capitalized(
                                (scope.isEmpty() ? "" : scope + ", ") + Amounts.withInterval(effect) + "."))
                .orElse("");
    }

    /** How to read the figures, and the caveats that do not change the answer. */
    public List<String> notes() {
        return new Caveats(this).others();
    }

    /** Whether the sentence names a difference that more repeats may decide. */
    public boolean isOpen() {
        return statement.effect().filter(MetricChange::isOpen).isPresent();
    }

    /** The axis whose values get a line each: the one on which the effect depends, or else one over which a mean says little. */
    public Optional<Dimension> lines() {
        return Stream.of(
                        statement.axis(),
                        comparison.flatMap(Comparison::mixedAxis),
                        summary.designs().filter(axis -> !axis.equals(summary.by())))
                .flatMap(Optional::stream)
                .filter(axis -> axis.size() <= MarkStyle.MAX_ALTERNATIVES)
                .findFirst();
    }

    /** For each value of {@link #lines}, or once without them, the settings over which a line averages. */
    public List<List<Contest>> settingsOfLines() {
        List<Contest> compared = comparison.map(Comparison::settings).orElse(contests);
        return lines().map(axis -> IntStream.range(0, axis.size())
                        .mapToObj(value -> {
                            Predicate<Contest> isOnLine = setting -> setting.indexOn(axis) == value;
                            return (compared.stream().anyMatch(isOnLine) ? compared : contests)
                                    .stream().filter(isOnLine).toList();
                        })
                        .toList())
                .orElse(List.of(compared));
    }

    /** The mean of a value of the axis. Empty unless each of these settings has one. */
    public Optional<Double> mean(int value, List<Contest> settings) {
        List<Sample> samples = settings.stream()
                .map(it -> it.alternatives().get(value).sample(metric()))
                .toList();
        return samples.isEmpty() || samples.stream().anyMatch(sample -> sample.size() == 0)
                ? Optional.empty()
                : Optional.of(scale.mean(samples));
    }

    /** It has every configuration. */
    public AnswerTable table() {
        return new FindingTables(this).ofSettings();
    }

    /** The figures of the chart, for a screen that has no room for all settings. */
    public AnswerTable briefTable() {
        return new FindingTables(this).ofLines();
    }
}
