package dev.glomers.runner.report.index;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.SettingWords;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The verdicts of a run in a small grid: its cases or its first axis, against its faults or another axis. */
public record MatrixGrid(List<String> columns, List<Row> rows) {
    private static final String NEMESIS = TestOption.NEMESIS.label();
    private static final int MAX_LISTED_VALUES = 5;

    /** @param varying the values of the other axes within the row */
    public record Row(String label, String varying, List<Optional<Slot>> slots) {}

    /** @param example the index in the run of the test that the slot opens */
    public record Slot(StatusMark mark, String count, int example) {}

    static MatrixGrid of(List<CellRecord> tests) {
        boolean hasCases = CellGroup.by(tests, CellRecord::name).size() > 1;
        List<String> axes = new ArrayList<>(hasCases ? List.of() : Axes.of(tests));
        axes.remove(NEMESIS);
        String across = axes.size() < 2 || Axes.varies(tests, NEMESIS) ? NEMESIS : axes.remove(1);
        List<String> down = axes.stream().limit(1).toList();
        List<String> values = Axes.values(tests, across);
        List<Row> rows = new ArrayList<>();
        CellGroup.by(tests, test -> Axes.labelWithCase(test, down)).forEach((label, ofRow) -> {
            Map<String, List<CellRecord>> byValue = CellGroup.by(ofRow, test -> Axes.value(test, across));
            List<Optional<Slot>> slots = values.stream()
                    .map(value -> Optional.ofNullable(byValue.get(value)).map(ofSlot -> slot(ofSlot, tests)))
                    .toList();
            rows.add(new Row(label, varying(ofRow, across), slots));
        });
        // A scenario or an imported test can have faults that no parameter names.
        List<String> columns = values.stream()
                .map(value -> values.size() == 1 ? "tests" : SettingWords.label(across, value))
                .toList();
        return new MatrixGrid(columns, rows);
    }

    private static Slot slot(List<CellRecord> tests, List<CellRecord> all) {
        StatusMark mark = StatusMark.ofAll(tests);
        List<CellRecord> marked =
                tests.stream().filter(test -> StatusMark.of(test) == mark).toList();
        String count = marked.size() + (marked.size() < tests.size() ? " of " + tests.size() : "");
        return new Slot(mark, count, all.indexOf(marked.get(0)));
    }

    private static String varying(List<CellRecord> tests, String across) {
        return Axes.of(tests).stream()
                .filter(axis -> !axis.equals(across))
                .map(axis -> {
                    List<String> values = Axes.values(tests, axis);
                    return values.size() > MAX_LISTED_VALUES
                            ? values.size() + " values of " + axis
                            : SettingWords.label(axis, String.join(", ", values));
                })
                .collect(Collectors.joining(" × "));
    }

    /** The marks that the grid has, for its legend. */
    public List<StatusMark> marks() {
        return rows.stream()
                .flatMap(row -> row.slots().stream())
                .flatMap(Optional::stream)
                .map(Slot::mark)
                .distinct()
                .sorted()
                .toList();
    }
}
