package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.StatusMark;
import dev.glomers.runner.support.statistics.PassRate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The verdicts by two parameters. If not all settings fit, the columns are values of the parameter that varies most.
 *
 * @param isOfFaults whether it has a row for each design of the {@link FaultCases}, and a column for each nemesis. Such a
 *     grid shows one verdict in each slot, and no metrics
 */
public record VerdictGrid(
        String rowParameter,
        List<String> columnParameters,
        List<List<String>> columns,
        List<Row> rows,
        boolean isOfFaults) {
    public static final String HEADING_OF_FAULTS = "What does each fault do?";

    private static final int COLUMNS_SIDE_BY_SIDE = 20;

    /** @param slots one for each column */
    public record Row(String value, List<Slot> slots) {
        public List<CellRecord> cells() {
            return slots.stream()
                    .flatMap(slot -> slot.chips().stream())
                    .map(Chip::cell)
                    .toList();
        }
    }

    /** @param index the cell's index in the plan */
    public record Chip(int index, CellRecord cell) {
        public StatusMark mark() {
            return StatusMark.of(cell);
        }

        /** The cell's main metric, or its status. */
        public String text() {
            Double messages = cell.metric(Metric.MSGS_PER_OP);
            return messages != null
                            && cell.status().isVerdict()
                            && mark() != StatusMark.BAD
                            && mark() != StatusMark.EXPECTED
                    ? Numbers.figureOf(cell, Metric.MSGS_PER_OP)
                    : cell.status().label();
        }
    }

    /** The cells with the values of a row and a column. */
    public record Slot(List<Chip> chips) {
        private static final int MAX_CHIPS = 12;

        /** Whether there are too many cells to show each. */
        public boolean isCrowded() {
            return chips.size() > MAX_CHIPS;
        }

        public StatusMark mark() {
            return StatusMark.ofAll(chips.stream().map(Chip::cell).toList());
        }

        /** The first cell with the mark of the whole slot, which must not be empty. */
        public CellRecord example() {
            StatusMark mark = mark();
            return chips.stream()
                    .filter(chip -> chip.mark() == mark)
                    .findFirst()
                    .orElseThrow()
                    .cell();
        }

        /** {@code passes}, the failure that is expected, or {@code invalid, not as expected (1 of 3)}. */
        public String verdict() {
            StatusMark mark = mark();
            String status = example().status().label();
            long count = chips.stream().filter(chip -> chip.mark() == mark).count();
            String words = switch (mark) {
                case GOOD -> "passes";
                case EXPECTED -> expectedFailure(example()).orElse(status);
                case ABSENT, MISSING, DISTURBED -> status;
                default -> status + ", not as expected";
            };
            return count == chips.size() ? words : words + " (" + count + " of " + chips.size() + ")";
        }

        /** A cell meets an expectation that names failures only if it has no others. */
        private static Optional<String> expectedFailure(CellRecord cell) {
            return cell.expectations().stream()
                    .flatMap(result -> result.expectedFailures().stream())
                    .reduce((one, other) -> one + " or " + other);
        }

        public List<Chip> others() {
            return chips.stream().filter(it -> it.mark() != StatusMark.GOOD).toList();
        }

        /** How many of the cells that ran are as expected: {@code 297/300, 99 %}; a dash if none ran. */
        public String words() {
            long run = chips.stream().filter(chip -> !chip.mark().isAbsent()).count();
            PassRate rate = new PassRate(chips.size() - others().size(), (int) run);
            return rate.isEmpty() ? Numbers.NOTHING : rate.ofTotal() + ", " + rate.ratePercent();
        }
    }

    public record Heading(String value, long span) {}

    /** Empty if fewer than two parameters vary, or the cells are cases that share neither a matrix nor a grid of faults. */
    public static Optional<VerdictGrid> of(Variation variation) {
        FaultCases faultCases = FaultCases.of(variation);
        if (!faultCases.cases().isEmpty()) {
            return Optional.of(ofFaults(variation, faultCases));
        }
        if (variation.named()) {
            List<String> names =
                    variation.cells().stream().map(CellRecord::name).distinct().toList();
            return of(variation, "case", names, CellRecord::name, commonMatrix(variation));
        }
        return variation.leading().flatMap(it -> of(variation, it.name(), it.values(), it::of, variation.settings()));
    }

    private static VerdictGrid ofFaults(Variation variation, FaultCases faultCases) {
        Map<String, String> designsById = new LinkedHashMap<>();
        for (List<CellRecord> ofCase : faultCases.cases()) {
            List<String> programs = Axes.ofPrograms(ofCase);
            ofCase.forEach(cell -> designsById.put(cell.id(), Axes.labelWithCase(cell, programs)));
        }
        List<List<String>> columns = faultCases.cases().stream()
                .flatMap(List::stream)
                .map(VerdictGrid::nemesis)
                .distinct()
                .toList();
        List<Row> rows = rows(
                variation,
                designsById.values().stream().distinct().toList(),
                cell -> designsById.getOrDefault(cell.id(), ""),
                columns,
                VerdictGrid::nemesis);
        return new VerdictGrid("design", List.of(Axes.NEMESIS), columns, rows, true);
    }

    private static List<String> nemesis(CellRecord cell) {
        return List.of(Axes.value(cell, Axes.NEMESIS));
    }

    /**
     * The parameters that vary within cases, if there are several cases and all have the same settings. Otherwise none.
     */
    private static List<Parameter> commonMatrix(Variation variation) {
        Collection<List<CellRecord>> cases =
                CellGroup.by(variation.cells(), CellRecord::name).values();
        List<Parameter> parameters = variation.varying().stream()
                .filter(it -> !it.repeats())
                .filter(it -> cases.stream()
                        .anyMatch(cells -> Parameter.over(cells, it.name()).varies()))
                .toList();
        long matrices = cases.stream()
                .map(cells -> cells.stream()
                        .map(cell -> Parameter.valuesOf(cell, parameters))
                        .collect(toSet()))
                .distinct()
                .count();
        return cases.size() > 1 && matrices == 1 ? parameters : List.of();
    }

    private static Optional<VerdictGrid> of(
            Variation variation,
            String rowParameter,
            List<String> rowValues,
            Function<CellRecord, String> rowOf,
            List<Parameter> settings) {
        if (settings.isEmpty()) {
            return Optional.empty();
        }
        List<Parameter> columnParameters = columns(variation, settings).size() > COLUMNS_SIDE_BY_SIDE
                ? List.of(
                        Collections.max(settings, comparingInt(it -> it.values().size())))
                : settings;
        List<List<String>> columns = columns(variation, columnParameters);
        List<Row> rows = rows(variation, rowValues, rowOf, columns, cell -> Parameter.valuesOf(cell, columnParameters));
        List<String> names = columnParameters.stream().map(Parameter::name).toList();
        return Optional.of(new VerdictGrid(rowParameter, names, columns, rows, false));
    }

    private static List<Row> rows(
            Variation variation,
            List<String> rowValues,
            Function<CellRecord, String> rowOf,
            List<List<String>> columns,
            Function<CellRecord, List<String>> columnOf) {
        Map<List<Object>, List<Chip>> slots = new HashMap<>();
        for (int index = 0; index < variation.cells().size(); index++) {
            CellRecord cell = variation.cells().get(index);
            List<Object> slot = List.of(rowOf.apply(cell), columnOf.apply(cell));
            slots.computeIfAbsent(slot, any -> new ArrayList<>()).add(new Chip(index, cell));
        }
        List<Row> rows = new ArrayList<>();
        for (String value : rowValues) {
            Stream<List<Chip>> row = columns.stream().map(it -> slots.getOrDefault(List.of(value, it), List.of()));
            rows.add(new Row(value, row.map(Slot::new).toList()));
        }
        return rows;
    }

    private static List<List<String>> columns(Variation variation, List<Parameter> parameters) {
        return Axes.sorted(
                        variation.cells(),
                        parameters.stream().map(Parameter::name).toList())
                .stream()
                .map(cell -> Parameter.valuesOf(cell, parameters))
                .distinct()
                .toList();
    }

    public List<CellRecord> cells() {
        return rows.stream().flatMap(row -> row.cells().stream()).toList();
    }

    /** The headings of the column parameter at this depth, outermost first. */
    public List<Heading> headings(int depth) {
        Map<List<String>, Long> spans = columns.stream()
                .collect(groupingBy(column -> column.subList(0, depth + 1), LinkedHashMap::new, counting()));
        List<Heading> headings = new ArrayList<>();
        spans.forEach((path, span) -> headings.add(new Heading(path.get(depth), span)));
        return headings;
    }
}
