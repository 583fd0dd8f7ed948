package dev.glomers.runner.cli.archive;

import static dev.glomers.runner.cli.summary.SummaryTable.NOTHING;
import static dev.glomers.runner.support.TextTable.figure;
import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Warning.Kind;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.summary.SummaryTable;
import dev.glomers.runner.report.ArchiveReport;
import dev.glomers.runner.support.TextTable.Column;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Prints imported tests: the verdicts for each name, node and workload. */
public record ImportSummary(Terminal terminal) {
    private static final int MAX_TESTS = 20;
    private static final int MAX_REMARKS = 10;
    private static final String LAST = "last (UTC)";
    private static final String NODE = "node";
    private static final String WORKLOAD = "workload";

    private static final SummaryTable<List<CellRecord>> SUMS = new SummaryTable<>(
            List.of(
                    text("name", cells -> name(cells.get(0))),
                    text(NODE, cells -> of(cells.get(0), NODE)),
                    text(WORKLOAD, cells -> of(cells.get(0), WORKLOAD)),
                    figure("tests", cells -> Integer.toString(cells.size())),
                    count("valid", cell -> cell.outcome() == Outcome.PASSED),
                    count("invalid", cell -> cell.status() == CellStatus.INVALID),
                    count("unknown", cell -> cell.status() == CellStatus.UNKNOWN),
                    count("no verdict", cell -> !cell.status().isVerdict()),
                    text(
                            LAST,
                            cells -> cells.stream()
                                    .flatMap(cell -> cell.knownStart().stream())
                                    .max(Comparator.naturalOrder())
                                    .map(ArchiveReport::date)
                                    .orElse(NOTHING))),
            List.of(LAST));

    public void print(List<CellRecord> cells) {
        terminal.println();

        List<CellRecord> sorted = new ArrayList<>(cells);
        sorted.sort(Comparator.comparing(cell -> of(cell, NODE)));
        var groups = CellGroup.by(sorted, cell -> List.of(cell.name(), of(cell, NODE), of(cell, WORKLOAD)));
        SUMS.print(terminal, List.copyOf(groups.values()), SummaryTable.MAX_ROWS, group -> Terminal.Style.BOLD);
        terminal.println();
        printDifferences(cells);
    }

    private static Column<List<CellRecord>> count(String title, Predicate<CellRecord> which) {
        return figure(title, cells -> {
            long count = cells.stream().filter(which).count();
            return count == 0 ? NOTHING : Long.toString(count);
        });
    }

    private static String name(CellRecord cell) {
        return cell.name().isEmpty() ? NOTHING : Terminal.printable(cell.name());
    }

    private static String of(CellRecord cell, String parameter) {
        return Terminal.printable(cell.parameters().getOrDefault(parameter, NOTHING));
    }

    private void printDifferences(List<CellRecord> cells) {
        int count = 0;
        for (CellRecord cell : cells) {
            String store = (cell.name().isEmpty() ? of(cell, WORKLOAD) : name(cell)) + "/" + of(cell, "repeat");
            String title = cell.parameters().containsKey(NODE) ? of(cell, NODE) + ": " + store : store;
            if (cell.status() == CellStatus.UNKNOWN && cells.size() <= MAX_TESTS) {
                terminal.remark(title, Terminal.Style.DOUBTFUL, cell.explanation());
            }
            for (String warning : cell.warnings(Kind.OTHER_VERDICT)) {
                if (++count <= MAX_REMARKS) {
                    terminal.remark(title, Terminal.Style.DOUBTFUL, warning);
                }
            }
        }
        SummaryTable.printMore(terminal, count - MAX_REMARKS, "");
        terminal.text(comparison(cells, count));
    }

    /** How many verdicts differ from ours, of how many that could be compared, and why the others could not. */
    private static String comparison(List<CellRecord> cells, int differing) {
        // A test of which Maelstrom left only the log has no verdict but ours.
        List<CellRecord> judged = cells.stream()
                .filter(cell -> cell.status().isVerdict())
                .filter(cell ->
                        cell.maelstromVerdict() != null || HarnessKind.of(cell.harness()) != HarnessKind.MAELSTROM)
                .toList();
        Map<String, Integer> reasons = new LinkedHashMap<>();
        judged.forEach(
                cell -> cell.warnings(Kind.NOT_JUDGED).forEach(warning -> reasons.merge(warning, 1, Integer::sum)));
        int missing = reasons.values().stream().mapToInt(Integer::intValue).sum();
        StringBuilder text = new StringBuilder(
                missing == judged.size() && missing > 0
                        ? "No verdict was compared with that of Glomers' checkers."
                        : "Of " + Plural.of(judged.size() - missing, missing > 0 ? "compared verdict" : "verdict")
                                + ", " + differing + (differing == 1 ? " differs" : " differ")
                                + " from the verdict of Glomers' checkers.");
        reasons.forEach((reason, count) -> text.append(" Not compared: " + Plural.of(count, "test") + ". " + reason));
        return text.toString();
    }
}
