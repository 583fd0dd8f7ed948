package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.chart.ChartData;
import dev.glomers.runner.report.chart.Colouring;
import dev.glomers.runner.report.chart.Figure;
import dev.glomers.runner.report.chart.TradeoffPicture;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The answer of one case. It compares the designs if there are several, and otherwise the values of a condition.
 *
 * @param compared the axes whose values are compared
 * @param names the labels of those values
 * @param hasDesigns whether several designs have run under the same conditions
 * @param leading the contest that stands for the case where there is room for only one
 */
public record CaseAnswer(
        String name,
        List<CellRecord> cells,
        List<Metric> metrics,
        List<String> compared,
        List<String> names,
        boolean hasDesigns,
        List<Contest> contests,
        Contest leading)
        implements Answer {

    private static CaseAnswer ofCase(CaseSummary summary) {
        List<CellRecord> cells = summary.cells();
        List<String> designs = Axes.ofDesigns(cells);
        List<String> conditions = new ArrayList<>(Axes.of(cells));
        // Conditions read best with their faults at the end.
        conditions.sort(comparing(Axes.NEMESIS::equals));
        List<String> compared = designs.isEmpty() ? List.of(mostVaried(cells, conditions)) : designs;
        conditions.removeAll(compared);
        List<String> names = Axes.labels(cells, compared);
        List<Contest> contests = new ArrayList<>();
        for (List<CellRecord> alike : Axes.split(Axes.sorted(cells, conditions), conditions)) {
            Map<String, String> setting = new LinkedHashMap<>();
            conditions.forEach(axis -> setting.put(axis, Axes.value(alike.get(0), axis)));
            contests.add(Contest.of(setting, alike, compared, names));
        }
        boolean hasDesigns = !designs.isEmpty() && contests.stream().anyMatch(contest -> tested(contest) > 1);
        Contest leading = Collections.max(contests, byImportance(summary, contests));
        return new CaseAnswer(summary.name(), cells, summary.metrics(), compared, names, hasDesigns, contests, leading);
    }

    /** An answer for each case that varies something, and has run a test. */
    public static List<CaseAnswer> of(Variation variation) {
        if (!CaseSummary.isMatrix(variation)) {
            return List.of();
        }
        return CaseSummary.of(variation).stream()
                .filter(summary -> !Axes.of(summary.cells()).isEmpty()
                        && !summary.metrics().isEmpty())
                .map(CaseAnswer::ofCase)
                .toList();
    }

    /** The faults are compared only if nothing else varies, since the table has them in any case. */
    private static String mostVaried(List<CellRecord> cells, List<String> axes) {
        return Collections.max(
                axes,
                comparingInt(axis ->
                        axis.equals(Axes.NEMESIS) ? 0 : Axes.values(cells, axis).size()));
    }

    private static long tested(Contest contest) {
        return contest.alternatives().stream()
                .filter(it -> it.cells().stream().anyMatch(CellGroup::wasTried))
                .count();
    }

    /**
     * If an experiment varies one condition at a time, the setting that all curves share comes last. In a full matrix,
     * the one with the largest numbers and the first words does.
     */
    private static Comparator<Contest> byImportance(CaseSummary summary, List<Contest> contests) {
        Comparator<Contest> order = comparing(
                        (Contest contest) -> summary.metrics().stream().anyMatch(contest::shows))
                .thenComparingLong(CaseAnswer::tested);
        for (String axis : contests.get(0).setting().keySet()) {
            List<String> values = Axes.values(summary.cells(), axis);
            int direction = Axes.areNumbers(values) ? 1 : -1;
            Map<String, List<Contest>> byValue =
                    CellGroup.by(contests, it -> it.setting().getOrDefault(axis, ""));
            order = order.thenComparingInt(
                            it -> byValue.getOrDefault(it.setting().get(axis), List.of())
                                    .size())
                    .thenComparingInt(
                            it -> direction * values.indexOf(it.setting().get(axis)));
        }
        return order;
    }

    /** The names of the designs that can win. Conditions that no design passes count against none of them. */
    List<String> withinLimits() {
        List<Contest> passed = contests.stream().filter(Contest::isPassed).toList();
        List<String> within = new ArrayList<>(hasDesigns && !passed.isEmpty() ? names : List.of());
        passed.stream()
                .flatMap(contest -> contest.alternatives().stream())
                .filter(Alternative::fallsShort)
                .forEach(design -> within.remove(design.name()));
        return within;
    }

    @Override
    public List<String> sentences() {
        List<String> ranking = hasDesigns ? new Ranking(this).sentences() : List.of();
        List<String> sentences = new ArrayList<>(ranking);
        // The reader wants to know next why a cheaper design has not won.
        sentences.addAll(Math.min(1, ranking.size()), Shortfalls.sentences(cells()));
        return sentences;
    }

    @Override
    public AnswerTable table(int maxRows) {
        return new TableLayout(this).table(maxRows);
    }

    /** The designs' metrics against each other; empty without designs, or with only one metric. */
    public Optional<Figure> tradeoff(ChartData data, String id, Colouring colouring) {
        List<Metric> shown = metrics().stream().filter(leading::shows).toList();
        if (!hasDesigns || shown.isEmpty()) {
            return Optional.empty();
        }
        List<TradeoffPicture.Rival> rivals = leading.alternatives().stream()
                .map(design -> new TradeoffPicture.Rival(design.name(), new CellGroup(design.cells()), design::mean))
                .toList();
        String heading = TradeoffPicture.HEADING + new SettingScope(contests).of(List.of(leading));
        return TradeoffPicture.of(data, id, heading, rivals, shown, colouring);
    }
}
