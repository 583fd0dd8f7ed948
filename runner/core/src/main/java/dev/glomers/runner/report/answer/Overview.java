package dev.glomers.runner.report.answer;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.ScalingSeries;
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
public record Overview(String name, List<CellRecord> cells, List<String> sentences, AnswerTable table)
        implements Answer {

    /** Which faults break which of the cases that vary only the nemesis. */
    public static Optional<Overview> ofFaults(Variation variation) {
        return VerdictGrid.of(variation).map(Overview::of);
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
                Shortfalls.sentences(grid.cells(), true),
                new AnswerTable(faults, List.of(""), rows, String.join(" ", notes)));
    }

    /** How far each case goes, if several cases vary one number each, and are not compared as designs. */
    public static Optional<Overview> ofScaling(Variation variation) {
        List<ScalingSeries> all = ScalingSeries.of(variation);
        if (all.size() < 2 || CaseSummary.of(variation).size() < 2) {
            return Optional.empty();
        }
        List<CellRecord> cells = new ArrayList<>();
        List<AnswerTable.Row> rows = new ArrayList<>();
        for (ScalingSeries series : all) {
            List<CellRecord> own = series.steps().stream()
                    .flatMap(step -> step.cells().stream())
                    .toList();
            Stream<AnswerTable.Entry> entries = Stream.of(series.parameter(), series.worksUpTo(), series.limitAt())
                    .map(text -> AnswerTable.Entry.of(SafeText.visible(text), StatusMark.GOOD));
            rows.add(new AnswerTable.Row(SafeText.visible(series.name()), StatusMark.ofAll(own), entries.toList()));
            cells.addAll(own);
        }
        List<String> headings = List.of("parameter", "works up to", "limit reached at");
        return Optional.of(new Overview(
                "scaling limits",
                cells,
                List.of(all.stream().filter(it -> it.limit().isPresent()).count() + " of " + all.size()
                        + " cases reach a limit."),
                new AnswerTable(headings, List.of(""), rows, "")));
    }
}
