package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparing;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * An axis along which tests can be compared.
 *
 * @param parameters usually one; several if they choose the design together
 * @param values numbers ascend, the absence of faults comes first, and other values are in planned order
 * @param labels the values as tables name them, such as {@code 5 nodes}
 */
public record Dimension(List<String> parameters, List<String> values, List<String> labels, boolean isNumeric) {

    public static Dimension of(List<CellRecord> cells, List<String> parameters) {
        List<CellRecord> sorted = new ArrayList<>(Axes.sorted(cells, parameters));
        if (parameters.contains(Axes.NEMESIS)) {
            sorted.sort(comparing(cell -> !Axes.value(cell, Axes.NEMESIS).equals(Axes.NONE)));
        }
        Map<String, String> labels = new LinkedHashMap<>();
        for (CellRecord cell : sorted) {
            labels.computeIfAbsent(value(cell, parameters), any -> label(cell, parameters));
        }
        List<String> values = List.copyOf(labels.keySet());
        return new Dimension(
                parameters,
                values,
                List.copyOf(labels.values()),
                !parameters.contains(Axes.CASE) && Axes.areNumbers(values));
    }

    private static String value(CellRecord cell, List<String> parameters) {
        return parameters.size() == 1 ? Axes.value(cell, parameters.get(0)) : Axes.label(cell, parameters);
    }

    private static String label(CellRecord cell, List<String> parameters) {
        String label = Axes.label(cell, parameters);
        return label.isEmpty() ? SafeText.visible(Axes.labelWithCase(cell, List.of())) : label;
    }

    /** The name after {@code by}. */
    public String name() {
        if (parameters.size() > 1) {
            return ReportChoice.DESIGN;
        }
        return parameters.contains(Axes.CASE) ? ReportChoice.CASE : SafeText.visible(parameters.get(0));
    }

    public int size() {
        return values.size();
    }

    public int indexOf(CellRecord cell) {
        return values.indexOf(value(cell, parameters));
    }

    public String label(CellRecord cell) {
        return labels.get(indexOf(cell));
    }

    /** Empty unless the axis is numeric. Times are in milliseconds. */
    public List<Double> numbers() {
        return isNumeric ? values.stream().map(Axes::number).toList() : List.of();
    }

    /** Whether the values choose the program, and not the conditions under which it runs. */
    public boolean isOfPrograms() {
        return parameters.stream().noneMatch(name -> Axes.isOption(name) || Axes.TASKS.contains(name));
    }

    /** Whether this value is the one with which faults are compared. */
    public boolean isAbsenceOfFaults(int index) {
        return parameters.equals(List.of(Axes.NEMESIS)) && values.get(index).equals(Axes.NONE);
    }

    /** The axis in a sentence: {@code the node count}. */
    public String noun() {
        return isOfPrograms() && !isNumeric ? "the design" : SettingWords.noun(parameters.get(0));
    }

    /** {@code 10 to 100 ms}, for a numeric axis. */
    public String range(int from, int to) {
        return SettingWords.range(parameters.get(0), values.get(from), values.get(to));
    }

    /** The axis of a chart, with its unit: {@code flush-interval in ms}. */
    public String title() {
        boolean hasTimes = isNumeric && !values.stream().allMatch(Axes::isNumber);
        return hasTimes ? name() + " in ms" : SettingWords.axis(name());
    }

    public List<Integer> indexes() {
        return IntStream.range(0, size()).boxed().toList();
    }

    /** {@code with 5 nodes}, {@code for raft}, {@code under slow}. */
    public String where(int index) {
        return where(List.of(index));
    }

    /** The same for any of several values. */
    public String where(List<Integer> indexes) {
        return SettingWords.together(List.of(place(indexes)));
    }

    public SettingWords.Place place(List<Integer> indexes) {
        return isOfPrograms() && !isNumeric
                ? new SettingWords.Place(
                        "for", Enumeration.and(indexes.stream().map(labels::get).toList()))
                : SettingWords.place(
                        parameters.get(0), indexes.stream().map(values::get).toList());
    }

    /** A value without a preposition: {@code 5 nodes}, {@code slow}, {@code star}. */
    public String words(int index) {
        return place(List.of(index)).words();
    }
}
