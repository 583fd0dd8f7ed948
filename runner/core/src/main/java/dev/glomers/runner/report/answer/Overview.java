package dev.glomers.runner.report.answer;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.analysis.VerdictGrid;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.SettingWords;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The answer of several cases that ask the same of different systems. Its table has a row for each, and no metrics. */
public record Overview(String name, List<CellRecord> cells, List<String> failures, AnswerTable table)
        implements Answer {

    /** Which faults break which of the cases that vary only the nemesis. */
    public static Optional<Overview> ofFaults(Variation variation) {
        return VerdictGrid.of(variation).map(Overview::of);
    }

    @Override
    public List<Finding> findings() {
        return List.of();
    }

    private static Overview of(VerdictGrid grid) {
        List<AnswerTable.Row> rows = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (VerdictGrid.Row row : grid.rows()) {
            String arguments = SettingWords.arguments(row.cells().get(0));
            if (!arguments.isEmpty()) {
                notes.add(SafeText.visible(row.value()) + " has " + arguments + ".");
            }
            Stream<AnswerTable.Entry> entries = row.slots().stream().map(slot -> AnswerTable.Entry.of("", slot.mark()));
            rows.add(new AnswerTable.Row(
                    SafeText.visible(row.value()), StatusMark.ofAll(row.cells()), entries.toList()));
        }
        List<String> faults = grid.columns().stream()
                .map(column -> SettingWords.label(Axes.NEMESIS, column))
                .toList();
        return new Overview(
                "faults",
                grid.cells(),
                Shortfalls.sentences(grid.cells(), Optional.empty()),
                new AnswerTable(List.of(""), faults, rows, String.join(" ", notes)));
    }
}
