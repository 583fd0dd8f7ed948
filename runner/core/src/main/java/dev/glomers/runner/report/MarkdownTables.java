package dev.glomers.runner.report;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.report.format.CheckedExpectation;
import dev.glomers.runner.report.format.Markdown;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The table of cells in a summary for a pull request. */
public final class MarkdownTables {
    private MarkdownTables() {}

    /** A table without its empty columns. */
    private static <T> String table(List<T> rows, Map<String, Function<T, String>> columns) {
        List<List<String>> shown = new ArrayList<>();
        columns.forEach((title, text) -> {
            List<String> texts = rows.stream().map(text).toList();
            if (texts.stream().anyMatch(each -> !each.isEmpty())) {
                shown.add(Stream.concat(Stream.of(title, "---"), texts.stream()).toList());
            }
        });
        return IntStream.range(0, rows.size() + 2)
                .mapToObj(line -> shown.stream().map(texts -> texts.get(line)).collect(joining(" | ", "| ", " |")))
                .collect(joining("\n"));
    }

    /** The cells for a comment on a pull request: all, or those that failed if the run compares nodes. */
    public static List<CellRecord> summarized(Page page) {
        return page.run().cells().stream()
                // The sort is stable, so good cells and others both keep the order of the experiment.
                .sorted(comparing((CellRecord cell) -> StatusMark.of(cell).isAsExpected())
                        .thenComparing(cell -> StatusMark.of(cell) == StatusMark.GOOD))
                .filter(cell -> page.nodes() == null
                        || cell.outcome() != Outcome.PASSED
                                && !StatusMark.of(cell).isAbsent())
                .toList();
    }

    /** Their table. It has no links into the run's directory, which its readers don't have. */
    public static String summary(Page page, List<CellRecord> cells) {
        Map<String, Function<CellRecord, String>> columns = new LinkedHashMap<>();
        columns.put(" ", cell -> StatusMark.of(cell).sign());
        columns.put("test", cell -> Markdown.escape(page.variation().label(cell)));
        columns.put(
                "status",
                cell -> cell.status().label()
                        + switch (StatusMark.of(cell)) {
                            case EXPECTED -> ", as expected";
                            case UNFINISHED -> ", but unfinished";
                            default -> "";
                        });
        columns.put("limits", MarkdownTables::expectations);
        columns.put("why", cell -> StatusMark.of(cell) == StatusMark.GOOD ? "" : Markdown.escape(cell.explanation()));
        return table(cells, columns);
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
