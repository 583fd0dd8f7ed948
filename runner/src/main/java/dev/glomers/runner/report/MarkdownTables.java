package dev.glomers.runner.report;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.format.CheckedExpectation;
import dev.glomers.runner.report.format.Markdown;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.StatusMark;
import dev.glomers.runner.support.statistics.PassRate;
import dev.glomers.runner.support.statistics.Spread;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tables of cells in Markdown. */
public final class MarkdownTables {
    private MarkdownTables() {}

    public static String cells(Page page) {
        Map<String, Function<CellRecord, String>> columns = new LinkedHashMap<>();
        columns.put("cell", page::linked);
        columns.put(
                "status",
                cell -> StatusMark.of(cell).sign() + " " + cell.status().label());
        columns.put(
                "grade",
                cell -> cell.expectations().isEmpty()
                        ? Numbers.NOTHING
                        : cell.grade().label());
        for (Metric metric : Metric.reported()) {
            columns.put(Numbers.head(metric), cell -> Numbers.figureOf(cell, metric));
        }
        columns.put("took", cell -> cell.status().isStarted() ? Numbers.duration(cell.duration()) : Numbers.NOTHING);
        return table(page.run().cells(), columns, Numbers.NOTHING);
    }

    /** The pass rates and metrics of the groups of repeats. */
    static String groups(Variation variation) {
        Map<String, Function<CellGroup, String>> columns = new LinkedHashMap<>();
        columns.put("group", group -> "**" + Markdown.escape(variation.groupLabel(group)) + "**");
        columns.put("passed", group -> {
            PassRate rate = group.passRate();
            return FailedTests.asExpected(group)
                    .map(words -> StatusMark.EXPECTED.sign() + " " + rate.ofTotal() + " " + words)
                    .orElse((rate.isEmpty() ? "" : rate.hasFailures() ? "✗ " : "✓ ") + rate.ofTotal());
        });
        Predicate<CellGroup> hasRate = group ->
                !group.passRate().isEmpty() && FailedTests.asExpected(group).isEmpty();
        columns.put("rate", group -> hasRate.test(group) ? group.passRate().ratePercent() : Numbers.NOTHING);
        columns.put(
                "95 % interval", group -> hasRate.test(group) ? group.passRate().intervalPercent() : Numbers.NOTHING);
        columns.put("otherwise", group -> {
            String others = group.statuses().entrySet().stream()
                    .filter(entry -> entry.getKey() != CellStatus.VALID)
                    .map(entry -> UnitFormat.count(entry.getValue()) + " "
                            + entry.getKey().label())
                    .collect(joining(", "));
            return others.isEmpty() ? Numbers.NOTHING : others;
        });
        Metric.key().forEach(metric -> columns.put(Numbers.head(metric), group -> spread(metric, group)));
        return table(variation.groups(), columns, Numbers.NOTHING);
    }

    /** A table without the columns that have only the placeholder for missing values. */
    private static <T> String table(List<T> rows, Map<String, Function<T, String>> columns, String nothing) {
        List<List<String>> shown = new ArrayList<>();
        columns.forEach((title, text) -> {
            List<String> texts = rows.stream().map(text).toList();
            if (texts.stream().anyMatch(each -> !each.equals(nothing))) {
                shown.add(Stream.concat(Stream.of(title, "---"), texts.stream()).toList());
            }
        });
        return IntStream.range(0, rows.size() + 2)
                .mapToObj(line -> shown.stream().map(texts -> texts.get(line)).collect(joining(" | ", "| ", " |")))
                .collect(joining("\n"));
    }

    /** {@code 2.1 (1.9–2.4)}: the median, with the quartiles if they differ. */
    private static String spread(Metric metric, CellGroup group) {
        Spread spread = group.spread(metric).orElse(null);
        List<Double> limits = Numbers.limits(group.cells(), metric);
        if (spread == null || spread.q1() >= spread.q3()) {
            return Numbers.figure(metric, spread == null ? null : spread.median(), limits);
        }
        String quartiles =
                Numbers.figure(metric, spread.q1(), limits) + "–" + Numbers.figure(metric, spread.q3(), limits);
        return Numbers.figure(metric, spread.median(), limits) + " (" + quartiles + ")";
    }

    /** The cells for a comment on a pull request: all, or those that failed if the run compares nodes. */
    public static List<CellRecord> summarized(Page page) {
        return page.run().cells().stream()
                // The sort is stable, so good cells and others both keep the order of the experiment.
                .sorted(comparing((CellRecord cell) -> StatusMark.of(cell).isAsExpected())
                        .thenComparing(cell -> StatusMark.of(cell) == StatusMark.GOOD))
                .filter(cell -> page.nodes() == null
                        || !CellGroup.passes(cell) && !StatusMark.of(cell).isAbsent())
                .toList();
    }

    /** Their table. It has no links into the run's directory, which its readers don't have. */
    public static String summary(Page page, List<CellRecord> cells) {
        Map<String, Function<CellRecord, String>> columns = new LinkedHashMap<>();
        columns.put(" ", cell -> StatusMark.of(cell).sign());
        columns.put("cell", cell -> Markdown.escape(page.variation().label(cell)));
        columns.put(
                "status",
                cell -> cell.status().label() + (StatusMark.of(cell) == StatusMark.EXPECTED ? ", as expected" : ""));
        columns.put("limits", MarkdownTables::expectations);
        columns.put("why", cell -> StatusMark.of(cell) == StatusMark.GOOD ? "" : Markdown.escape(cell.explanation()));
        return table(cells, columns, "");
    }

    private static String expectations(CellRecord cell) {
        return cell.expectations().stream()
                .map(expectation -> CheckedExpectation.of(cell, expectation))
                // The status has its own column.
                .filter(held -> !held.found().equals(cell.status().label()))
                .map(held -> (held.met() ? "✓ " : "✗ ")
                        + Markdown.escape(held.metric() + " " + held.expected() + ": " + held.foundInWords()))
                .collect(joining("<br>"));
    }
}
