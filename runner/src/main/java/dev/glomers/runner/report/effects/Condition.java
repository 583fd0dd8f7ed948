package dev.glomers.runner.report.effects;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellRecord;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * An option of the test that varies between cells, such as the node count or the nemesis. A condition has effects on
 * metrics, but its values are not ranked as programs and strategies are.
 *
 * @param values numbers in ascending order; words in planned order, except that {@link #NONE} comes first
 */
public record Condition(TestOption option, List<String> values) {
    /** The value of an option that is not set and has no default, and the nemesis without faults. */
    public static final String NONE = "none";

    private static final Pattern NUMBER = Pattern.compile("\\d{1,15}(\\.\\d{1,9})?");

    /** Whether a parameter of this name is an option of the test, and not a property of the node. */
    public static boolean isOption(String parameter) {
        return Arrays.stream(TestOption.values()).anyMatch(it -> it.label().equals(parameter));
    }

    /** The conditions that vary between these cells. */
    public static List<Condition> varyingIn(List<CellRecord> cells) {
        List<Condition> conditions = new ArrayList<>();
        for (TestOption option : TestOption.values()) {
            List<String> values = new ArrayList<>(
                    cells.stream().map(it -> valueOf(it, option)).distinct().toList());
            if (values.size() > 1) {
                values.sort(
                        areNumbers(values)
                                ? Comparator.comparing(BigDecimal::new)
                                : Comparator.comparing(value -> !value.equals(NONE)));
                conditions.add(new Condition(option, values));
            }
        }
        return conditions;
    }

    /** The cell's value of an option, or the option's default. A time is a number in the option's unit. */
    public static String valueOf(CellRecord cell, TestOption option) {
        String value = cell.parameters().getOrDefault(option.label(), option.defaultValue());
        return value.isEmpty() ? NONE : option.withoutUnit(value);
    }

    /** Whether a cell with these parameters has a nemesis, stalls, or a scenario, which may script faults. */
    public static boolean hasFaults(Map<String, String> parameters) {
        String nemesis = parameters.getOrDefault(TestOption.NEMESIS.label(), "");
        String stall = parameters.getOrDefault(TestOption.STALL.label(), TestOption.STALL.defaultValue());
        return !(nemesis.isEmpty() || nemesis.equals(NONE))
                || !stall.equals(TestOption.STALL.defaultValue())
                || parameters.containsKey("scenario");
    }

    private static boolean areNumbers(List<String> values) {
        return values.stream().allMatch(Condition::isNumber);
    }

    private static boolean isNumber(String value) {
        return NUMBER.matcher(value).matches();
    }

    public boolean setsFaults() {
        return option == TestOption.NEMESIS || option == TestOption.STALL;
    }

    public String name() {
        return option.label();
    }

    String of(CellRecord cell) {
        return valueOf(cell, option);
    }
}
