package dev.glomers.runner.report.answer;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.answer.AnswerTable.Entry;
import dev.glomers.runner.report.answer.AnswerTable.Row;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Arranges a case as a table. What it compares has the rows, and each metric has a column for each fault. With many
 * faults, the two change places. The other conditions each get a block of rows, as far as there is room.
 */
final class TableLayout {

    private static final int MAX_FAULT_COLUMNS = 3;

    private final CaseAnswer answer;
    private final List<String> withinLimits;
    private final List<String> conditions;
    private final List<String> faultAxes;
    private final List<String> faults;
    private final boolean hasRowsOfFaults;

    /** Tests that differ only in the compared axes and in their faults. */
    private record Block(String label, List<String> compared, List<CellRecord> cells) {}

    TableLayout(CaseAnswer answer) {
        this.answer = answer;
        withinLimits = answer.withinLimits();
        conditions = new ArrayList<>(answer.leading().setting().keySet());
        faultAxes = conditions.remove(Axes.NEMESIS) ? List.of(Axes.NEMESIS) : List.of();
        faults = Axes.labels(answer.cells(), faultAxes);
        hasRowsOfFaults =
                faults.size() > Math.max(MAX_FAULT_COLUMNS, answer.names().size());
    }

    AnswerTable table(int maxRows) {
        List<Block> all = Axes.split(Axes.sorted(answer.cells(), conditions), conditions).stream()
                .map(cells -> new Block(Axes.label(cells.get(0), conditions), answer.compared(), cells))
                .toList();
        Block leading = all.stream()
                .filter(block -> isLeading(block.cells().get(0), conditions))
                .findFirst()
                .orElseThrow();
        List<Block> fewer = answer.hasDesigns() || hasRowsOfFaults
                ? Stream.of(all.get(0), leading).distinct().toList()
                : curves(leading);
        List<Block> shown = Stream.of(all, fewer)
                .filter(blocks -> blocks.stream()
                                .mapToInt(block -> rowNames(block).size())
                                .sum()
                        <= maxRows)
                .findFirst()
                .orElse(List.of(leading));
        // A design must not look fine only because it fails under conditions that the table leaves out.
        boolean marksAllConditions = answer.hasDesigns() && shown.size() < all.size();
        List<Row> rows = shown.stream()
                .flatMap(block -> rows(block, shown.size() > 1 ? block.label() : "", marksAllConditions).stream())
                .toList();
        return new AnswerTable(
                shown.size() > 1 ? "" : leading.label(),
                answer.metrics().stream().map(Numbers::nameWithUnit).toList(),
                hasRowsOfFaults ? answer.names() : faults,
                rows,
                note(rows, marksAllConditions));
    }

    private boolean isLeading(CellRecord cell, List<String> axes) {
        return axes.stream()
                .allMatch(axis ->
                        Axes.value(cell, axis).equals(answer.leading().setting().get(axis)));
    }

    /** Varies one condition at a time, starting from the last row of the leading block. */
    private List<Block> curves(Block leading) {
        CellRecord last = Axes.sorted(leading.cells(), leading.compared())
                .get(leading.cells().size() - 1);
        List<Block> curves = new ArrayList<>(List.of(leading));
        for (String axis : conditions) {
            List<String> fixed = Stream.concat(leading.compared().stream(), conditions.stream())
                    .filter(other -> !other.equals(axis))
                    .toList();
            String label = Axes.label(last, fixed);
            curves.add(new Block(
                    label,
                    List.of(axis),
                    answer.cells().stream()
                            .filter(cell -> Axes.label(cell, fixed).equals(label))
                            .toList()));
        }
        return curves;
    }

    private List<String> rowNames(Block block) {
        return hasRowsOfFaults ? faults : Axes.labels(block.cells(), block.compared());
    }

    private List<Row> rows(Block block, String label, boolean marksAllConditions) {
        List<String> rowNames = rowNames(block);
        List<String> rowAxes = hasRowsOfFaults ? faultAxes : block.compared();
        List<CellRecord> marked = marksAllConditions ? answer.cells() : block.cells();
        Map<String, List<CellRecord>> byRow = CellGroup.by(marked, cell -> Axes.label(cell, rowAxes));
        List<Row> rows = new ArrayList<>();
        for (String name : rowNames) {
            rows.add(new Row(
                    rows.isEmpty() ? label : "",
                    name,
                    StatusMark.ofAll(byRow.getOrDefault(name, List.of())),
                    new ArrayList<>()));
        }
        Map<String, List<CellRecord>> byFault = CellGroup.by(block.cells(), cell -> Axes.label(cell, faultAxes));
        List<Contest> contests = faults.stream()
                .map(fault -> Contest.of(
                        new TreeMap<>(),
                        byFault.getOrDefault(fault, List.of()),
                        block.compared(),
                        hasRowsOfFaults ? answer.names() : rowNames))
                .toList();
        for (Metric metric : answer.metrics()) {
            for (int fault = 0; fault < faults.size(); fault++) {
                List<Entry> entries = entries(contests.get(fault), metric);
                for (int index = 0; index < entries.size(); index++) {
                    rows.get(hasRowsOfFaults ? fault : index).entries().add(entries.get(index));
                }
            }
        }
        return rows;
    }

    private List<Entry> entries(Contest contest, Metric metric) {
        Optional<String> leader =
                contest.isPassed() ? contest.among(withinLimits).leader(metric) : Optional.empty();
        Alternative first = contest.alternatives().get(0);
        return contest.alternatives().stream()
                .map(it -> entry(it, first, metric, leader.equals(Optional.of(it.name()))))
                .toList();
    }

    private static Entry entry(Alternative alternative, Alternative first, Metric metric, boolean isBest) {
        List<CellRecord> cells = alternative.cells();
        if (alternative.failures() > 0) {
            return Entry.of(
                    alternative.failures() + "/" + cells.size(),
                    StatusMark.ofAll(
                            cells.stream().filter(Alternative::hasFailed).toList()));
        }
        if (alternative.measured().isEmpty()) {
            return cells.isEmpty() ? Entry.UNTESTED : Entry.of("", StatusMark.ofAll(cells));
        }
        boolean isOver = cells.stream()
                .flatMap(cell -> Alternative.missedLimits(cell).stream())
                .anyMatch(missed -> missed.metric().equals(metric.label()));
        String ratio = alternative
                .changeFrom(first, metric)
                .filter(change -> change.isClear() && change.before() > 0 && change.after() > 0)
                .map(change -> Numbers.factor(change.ratio()))
                .orElse("");
        String mean = Numbers.figure(metric, alternative.mean(metric).orElse(null), Numbers.limits(cells, metric));
        return new Entry(mean, isOver ? StatusMark.OVER : StatusMark.GOOD, ratio, isBest);
    }

    private String note(List<Row> rows, boolean marksAllConditions) {
        List<Entry> entries =
                rows.stream().flatMap(row -> row.entries().stream()).toList();
        List<String> notes = new ArrayList<>();
        notes.add(CellGroup.areRepeated(CellGroup.of(answer.cells())) ? "Means of the repeats." : "Single tests.");
        if (entries.stream().anyMatch(entry -> !entry.ratio().isEmpty())) {
            String firstRow = rows.get(0).block().isEmpty() ? rows.get(0).name() : "the first row of its block";
            String reference = hasRowsOfFaults ? answer.names().get(0) : firstRow;
            notes.add("A ratio shows a clear difference from " + reference + ".");
        }
        Stream.concat(rows.stream().map(Row::mark), entries.stream().map(Entry::mark))
                .filter(mark -> mark != StatusMark.GOOD)
                .distinct()
                .forEach(mark -> notes.add(mark.sign() + " " + mark.meaning() + "."));
        if (marksAllConditions && rows.stream().anyMatch(row -> row.mark() != StatusMark.GOOD)) {
            notes.add("The sign before a name also covers the conditions that are not shown.");
        }
        return String.join(" ", notes);
    }
}
