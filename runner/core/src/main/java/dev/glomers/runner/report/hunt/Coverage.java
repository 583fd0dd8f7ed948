package dev.glomers.runner.report.hunt;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;

import dev.glomers.checkers.drawing.Axis;
import dev.glomers.checkers.drawing.Chart;
import dev.glomers.checkers.drawing.MarkStyle;
import dev.glomers.checkers.drawing.RowPanel;
import dev.glomers.checkers.drawing.RowPanel.Row;
import dev.glomers.checkers.drawing.Scale;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.support.statistics.PassRate;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** How many tests of a hunt failed under each condition that varied: parameters of cells, and random options. */
record Coverage(List<Condition> conditions) {
    /** More values than this are grouped, numbers into ranges. */
    private static final int MAX_VALUES = 10;

    private static final int RANGES = 8;
    private static final double FACTOR_FOR_LOG = 20;
    /** Random numbers are rounded, so that they don't fill the memory. This is finer than any range that is shown. */
    private static final MathContext KEPT_DIGITS = new MathContext(2);

    /** Something that differed between tests. */
    record Condition(String name, List<Value> values) {}

    /** The tests with this value, and how many of them failed. */
    record Value(String words, int tests, int failed) {
        private static Value sum(String words, List<Value> values) {
            int tests = values.stream().mapToInt(Value::tests).sum();
            return new Value(
                    words, tests, values.stream().mapToInt(Value::failed).sum());
        }

        private double number() {
            return Double.parseDouble(words);
        }
    }

    static Coverage of(HuntRecord hunt) {
        Map<String, SortedMap<String, String>> parameters = new TreeMap<>();
        hunt.cells().forEach(it -> parameters.put(it.cell().id(), it.cell().parameters()));
        Set<String> drawn = new TreeSet<>();
        // The tests with each value of each condition, and those that failed.
        SortedMap<String, SortedMap<String, int[]>> counted = new TreeMap<>();
        hunt.readTests(test -> {
            SortedMap<String, String> all = new TreeMap<>(parameters.getOrDefault(test.cell(), new TreeMap<>()));
            all.putAll(test.conditions());
            drawn.addAll(test.conditions().keySet());
            all.forEach((name, value) -> {
                SortedMap<String, int[]> values = counted.computeIfAbsent(name, any -> new TreeMap<>());
                int[] counts = values.computeIfAbsent(kept(value), any -> new int[2]);
                counts[0]++;
                counts[1] += test.hasFailed() ? 1 : 0;
            });
        });
        List<Condition> conditions = new ArrayList<>();
        counted.forEach((name, counts) -> {
            List<Value> values = new ArrayList<>();
            counts.forEach((value, count) -> values.add(new Value(value, count[0], count[1])));
            if (values.size() > 1) {
                conditions.add(new Condition(name, grouped(values)));
            }
        });
        // If only one parameter varies, the failure rates of the cells already show its effect.
        return new Coverage(!drawn.isEmpty() || conditions.size() > 1 ? conditions : List.of());
    }

    private static boolean isNumber(String value) {
        return value.matches("\\d{1,12}(\\.\\d{1,30})?");
    }

    private static String kept(String value) {
        BigDecimal number = isNumber(value) ? new BigDecimal(value) : BigDecimal.ZERO;
        return number.precision() > 3 ? number.round(KEPT_DIGITS).toPlainString() : value;
    }

    private static List<Value> grouped(List<Value> values) {
        boolean areNumbers = values.stream().allMatch(value -> isNumber(value.words()));
        if (areNumbers) {
            values.sort(comparing(value -> new BigDecimal(value.words())));
        }
        if (values.size() <= MAX_VALUES) {
            return values;
        }
        if (areNumbers) {
            return ranges(values);
        }
        values.sort(comparingInt(Value::tests).reversed().thenComparing(Value::words));
        List<Value> shown = new ArrayList<>(values.subList(0, MAX_VALUES - 1));
        shown.add(Value.sum("others", values.subList(MAX_VALUES - 1, values.size())));
        return shown;
    }

    /**
     * Ranges of equal width. If the greatest number is more than 20 times the least, they are equal on a logarithmic
     * scale.
     */
    private static List<Value> ranges(List<Value> sorted) {
        double min = sorted.get(0).number();
        double max = sorted.get(sorted.size() - 1).number();
        boolean isLogarithmic = min > 0 && max / min > FACTOR_FOR_LOG;
        List<Value> ranges = new ArrayList<>();
        int next = 0;
        for (int range = 1; range <= RANGES; range++) {
            double share = (double) range / RANGES;
            double end = isLogarithmic ? min * StrictMath.pow(max / min, share) : min + (max - min) * share;
            int first = next;
            while (next < sorted.size() && (sorted.get(next).number() <= end || range == RANGES)) {
                next++;
            }
            if (next > first) {
                String from = UnitFormat.threeDigits(sorted.get(first).number());
                String to = next == first + 1
                        ? ""
                        : " – " + UnitFormat.threeDigits(sorted.get(next - 1).number());
                ranges.add(Value.sum(from + to, sorted.subList(first, next)));
            }
        }
        return ranges;
    }

    /**
     * A sentence about the condition under which tests fail clearly more often than elsewhere; empty if there is none.
     * The failure rate must be at least twice that of the other tests, and the 95 % interval of the difference must be
     * above 0. The condition whose interval has the highest lower end wins.
     */
    String hint() {
        double best = 0;
        String hint = "";
        for (Condition condition : conditions) {
            Value all = Value.sum("", condition.values());
            for (Value value : condition.values()) {
                PassRate here = new PassRate(value.failed(), value.tests());
                PassRate elsewhere = new PassRate(all.failed() - value.failed(), all.tests() - value.tests());
                double rise = elsewhere.isEmpty() ? 0 : elsewhere.riseTo(here).low();
                if (rise > best && here.fraction() >= 2 * elsewhere.fraction()) {
                    best = rise;
                    hint = "Tests fail most often where %s is %s: %s, against %s elsewhere."
                            .formatted(condition.name(), value.words(), counts(here), counts(elsewhere));
                }
            }
        }
        return hint;
    }

    private static String counts(PassRate failures) {
        return UnitFormat.count(failures.passes()) + " of " + UnitFormat.count(failures.total());
    }

    /** For each condition, the number of tests with each value and how many of them failed; null if nothing varied. */
    @Nullable
    Chart chart() {
        List<RowPanel> panels = new ArrayList<>();
        for (Condition condition : conditions) {
            List<Row> rows = condition.values().stream().map(Coverage::row).toList();
            Axis axis = new Axis("", Scale.over(RowPanel.values(rows), false));
            panels.add(new RowPanel(condition.name(), axis, rows, RowPanel.room(rows)));
        }
        List<Chart.Entry> legend = List.of(new Chart.Entry(MarkStyle.LIMIT, "failed"));
        return panels.isEmpty() ? null : Chart.of("Tests and failures by condition", legend, panels);
    }

    private static Row row(Value value) {
        String count = UnitFormat.count(value.tests());
        String words = value.failed() == 0 ? count : UnitFormat.count(value.failed()) + " of " + count;
        List<RowPanel.Mark> marks = new ArrayList<>();
        marks.add(new RowPanel.Mark(-1, value.tests(), words, ""));
        if (value.failed() > 0) {
            marks.add(new RowPanel.Mark(0, value.failed(), "", words + " failed"));
        }
        return new Row(value.words(), new RowPanel.Span(0, value.tests(), true), marks);
    }
}
