package dev.glomers.runner.report.analysis;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The verdicts of the cases that vary no option but the nemesis, with a row for each design and a column for each fault. */
public record VerdictGrid(List<String> columns, List<Row> rows) {
    public static final String HEADING_OF_FAULTS = "What does each fault do?";

    /** @param slots one for each column */
    public record Row(String value, List<CellRecord> cells, List<Slot> slots) {}

    /** The tests of a row and a column. */
    public record Slot(List<CellRecord> cells) {
        public StatusMark mark() {
            return cells.isEmpty() ? StatusMark.ABSENT : StatusMark.ofAll(cells);
        }

        /** The first cell with the mark of the whole slot, which must not be empty. */
        public CellRecord example() {
            return marked().get(0);
        }

        private List<CellRecord> marked() {
            StatusMark mark = mark();
            return cells.stream().filter(cell -> StatusMark.of(cell) == mark).toList();
        }

        /** {@code passes}, the failure that is expected, or {@code invalid, not as expected (1 of 3)}. */
        public String verdict() {
            String status = example().status().label();
            String words = switch (mark()) {
                case GOOD -> "passes";
                case EXPECTED -> expectedFailure(example()).orElse(status);
                case ABSENT, MISSING, DISTURBED -> status;
                case UNFINISHED -> example().outcome().label();
                default -> status + ", not as expected";
            };
            return marked().size() == cells.size()
                    ? words
                    : words + " (" + marked().size() + " of " + cells.size() + ")";
        }

        /** A cell meets an expectation that names failures only if it has no others. */
        private static Optional<String> expectedFailure(CellRecord cell) {
            return cell.expectations().stream()
                    .flatMap(result -> result.expectedFailures().stream())
                    .reduce((one, other) -> one + " or " + other);
        }
    }

    /** Empty unless the run has several such cases.  */
    public static Optional<VerdictGrid> of(Variation variation) {
        List<List<CellRecord>> cases = FaultCases.of(variation).cases();
        if (cases.isEmpty()) {
            return Optional.empty();
        }
        List<String> columns = Axes.values(cases.stream().flatMap(List::stream).toList(), Axes.NEMESIS);
        List<Row> rows = new ArrayList<>();
        for (List<CellRecord> ofCase : cases) {
            List<String> programs = Axes.ofPrograms(ofCase);
            CellGroup.by(ofCase, cell -> Axes.labelWithCase(cell, programs)).forEach((design, cells) -> {
                Map<String, List<CellRecord>> byFault = CellGroup.by(cells, cell -> Axes.value(cell, Axes.NEMESIS));
                Stream<Slot> slots = columns.stream().map(fault -> new Slot(byFault.getOrDefault(fault, List.of())));
                rows.add(new Row(design, cells, slots.toList()));
            });
        }
        return Optional.of(new VerdictGrid(columns, rows));
    }

    public List<CellRecord> cells() {
        return rows.stream().flatMap(row -> row.cells().stream()).toList();
    }
}
