package dev.glomers.runner.report.format;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.TimeWithUnit;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the parameters that distinguish the settings of some cells. */
public final class Axes {
    /** The value of a parameter that a cell does not have. */
    public static final String NONE = "none";

    public static final String NEMESIS = TestOption.NEMESIS.label();

    /** The axis of tests that belong to several cases. Its name is empty, so that no parameter can have it. */
    public static final String CASE = "";

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,15}(\\.\\d{1,9})?");

    /** Where two parameters say the same, such as a node and its command, the one that stands here is the axis. */
    private static final List<String> PREFERRED = List.of(CASE, "node", NEMESIS, "node-count", "strategy", "program");

    /** The parameters that can name the program, the best name first. */
    public static final List<String> PROGRAM = List.of("node", "program", "command", "bin");

    /** These say what a test asks, although they are no options. */
    public static final List<String> TASKS = List.of("workload", "scenario");

    private static final Map<String, TestOption> OPTIONS = Collections.unmodifiableMap(
            Stream.of(TestOption.values()).collect(toMap(TestOption::label, option -> option)));

    private Axes() {}

    /**
     * The names of the parameters that vary, without repeats, and without those of the node that follow from another
     * axis. An option always stays, or a chart would credit its effect to the axis that it changes with.
     */
    public static List<String> of(List<CellRecord> cells) {
        Set<String> names = new LinkedHashSet<>(PREFERRED);
        cells.forEach(cell -> names.addAll(cell.parameters().keySet()));
        names.removeAll(CellGroup.REPETITION);
        List<String> axes = new ArrayList<>();
        for (String name : names) {
            if (varies(cells, name)
                    && (OPTIONS.containsKey(name) || axes.stream().noneMatch(axis -> determines(cells, axis, name)))) {
                axes.add(name);
            }
        }
        return axes;
    }

    private static boolean determines(List<CellRecord> cells, String axis, String other) {
        return split(cells, List.of(axis)).stream().noneMatch(same -> varies(same, other));
    }

    /** The axes that choose what is tested, such as the program and its arguments, and are not options of the test. */
    public static List<String> ofPrograms(List<CellRecord> cells) {
        return of(cells).stream().filter(name -> !OPTIONS.containsKey(name)).toList();
    }

    /** The axes whose values are alternatives for the same task. */
    public static List<String> ofDesigns(List<CellRecord> cells) {
        return ofPrograms(cells).stream().filter(name -> !TASKS.contains(name)).toList();
    }

    /** The options that vary. These conditions have effects on metrics, but their values are not ranked as designs are. */
    public static List<String> ofConditions(List<CellRecord> cells) {
        return Stream.of(TestOption.values())
                .map(TestOption::label)
                .filter(name -> varies(cells, name))
                .toList();
    }

    /** Whether a parameter of this name is an option of the test, and not a property of the node. */
    public static boolean isOption(String parameter) {
        return OPTIONS.containsKey(parameter);
    }

    /** Whether a cell with these parameters has a nemesis, stalls, or a scenario, which may script faults. */
    public static boolean hasFaults(Map<String, String> parameters) {
        String nemesis = parameters.getOrDefault(TestOption.NEMESIS.label(), "");
        String stall = parameters.getOrDefault(TestOption.STALL.label(), TestOption.STALL.defaultValue());
        return !(nemesis.isEmpty() || nemesis.equals(NONE))
                || !stall.equals(TestOption.STALL.defaultValue())
                || parameters.containsKey("scenario");
    }

    public static boolean varies(List<CellRecord> cells, String name) {
        return cells.stream().anyMatch(cell -> !value(cell, name).equals(value(cells.get(0), name)));
    }

    /** The cell's value, or else the option's default, or else {@code none}. A time is a number in its option's unit. */
    public static String value(CellRecord cell, String name) {
        String given = name.equals(CASE) ? cell.name() : cell.parameters().getOrDefault(name, "");
        String value = Optional.ofNullable(OPTIONS.get(name))
                .map(option -> given.isEmpty() ? option.defaultValue() : option.withoutUnit(given))
                .orElse(given);
        return value.isEmpty() ? NONE : value;
    }

    /** The values in planned order, or in ascending order if they are numbers. */
    public static List<String> values(List<CellRecord> cells, String name) {
        List<String> values =
                cells.stream().map(cell -> value(cell, name)).distinct().toList();
        return areNumbers(values)
                ? values.stream().sorted(comparingDouble(Axes::number)).toList()
                : values;
    }

    /** Whether the values are all plain numbers, or all times with a unit. */
    public static boolean areNumbers(List<String> values) {
        return values.stream().allMatch(Axes::isNumber)
                || values.stream()
                        .allMatch(value ->
                                value.equals("0") || TimeWithUnit.parse(value).isPresent());
    }

    /** One of the values that {@linkplain #areNumbers are numbers}. A time with a unit is in milliseconds. */
    public static double number(String value) {
        return TimeWithUnit.parse(value).map(time -> time.toNanos() / 1e6).orElseGet(() -> Double.parseDouble(value));
    }

    /** Sorts by the {@link #values} of the first axis, then of the second, and so on. */
    public static List<CellRecord> sorted(List<CellRecord> cells, List<String> axes) {
        Comparator<CellRecord> order = comparingInt(cell -> 0);
        for (String axis : axes) {
            List<String> values = values(cells, axis);
            order = order.thenComparingInt(cell -> values.indexOf(value(cell, axis)));
        }
        return cells.stream().sorted(order).toList();
    }

    /** The different {@linkplain #label labels}, in that order. */
    public static List<String> labels(List<CellRecord> cells, List<String> axes) {
        return sorted(cells, axes).stream()
                .map(cell -> label(cell, axes))
                .distinct()
                .toList();
    }

    public static boolean isNumber(String value) {
        return NUMBER.matcher(value).matches();
    }

    /** Groups the cells that agree in these axes, in planned order. */
    public static List<List<CellRecord>> split(List<CellRecord> cells, List<String> axes) {
        return List.copyOf(CellGroup.by(
                        cells,
                        cell -> axes.stream().map(name -> value(cell, name)).toList())
                .values());
    }

    /** The cell's values of these axes: {@code star, 5 nodes, no faults}. */
    public static String label(CellRecord cell, List<String> axes) {
        return axes.stream()
                // A case is not named after the arguments that only other cases have.
                .filter(name -> !axes.contains(CASE)
                        || OPTIONS.containsKey(name)
                        || !value(cell, name).equals(NONE))
                .map(name -> SettingWords.label(name, value(cell, name)))
                .collect(joining(", "));
    }

    /** The same after the name of the case. A cell with neither gets the name of its workload. */
    public static String labelWithCase(CellRecord cell, List<String> axes) {
        String label = Stream.of(cell.name(), label(cell, axes))
                .filter(it -> !it.isEmpty())
                .collect(joining(", "));
        return label.isEmpty() ? cell.parameters().getOrDefault("workload", cell.id()) : label;
    }
}
