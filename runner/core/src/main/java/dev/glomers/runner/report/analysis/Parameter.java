package dev.glomers.runner.report.analysis;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A parameter of a run's cells, such as the node count, with the values that it takes.
 *
 * @param values sorted if they are numbers, and otherwise in the planned order; {@link Numbers#NOTHING} stands for
 *     cells without the parameter
 */
public record Parameter(String name, List<String> values, boolean numeric) {

    static Parameter over(List<CellRecord> cells, String name) {
        List<String> values =
                new ArrayList<>(CellGroup.by(cells, cell -> valueOf(cell, name)).keySet());
        boolean numeric = values.stream().allMatch(Axes::isNumber);
        if (numeric) {
            values.sort(Comparator.comparing(BigDecimal::new));
        }
        return new Parameter(name, values, numeric);
    }

    public String of(CellRecord cell) {
        return valueOf(cell, name);
    }

    public static String valueOf(CellRecord cell, String name) {
        return cell.parameters().getOrDefault(name, Numbers.NOTHING);
    }

    boolean varies() {
        return values.size() > 1;
    }

    public boolean repeats() {
        return CellGroup.REPETITION.contains(name);
    }

    /**
     * Whether the values are alternatives to choose from, such as programs and their arguments, and not what the test
     * asks.
     */
    boolean isRanked() {
        return !repeats() && !Axes.isOption(name) && !Axes.TASKS.contains(name);
    }

    /** {@code node-count 25}, but only {@code star}. */
    public String describe(String value) {
        boolean speaksForItself = value.length() > 1 && !value.equals("none") && !Axes.isNumber(value);
        return speaksForItself ? value : name + " " + value;
    }
}
