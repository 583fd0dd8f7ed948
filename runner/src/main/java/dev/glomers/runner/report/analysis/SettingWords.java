package dev.glomers.runner.report.analysis;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.report.effects.Condition;
import java.util.List;

/** Names the values of a matrix in sentences and charts. */
public final class SettingWords {
    private SettingWords() {}

    /** {@code with partitions}, {@code without faults}. */
    public static String underNemesis(String nemesis) {
        return nemesis.equals(Condition.NONE) ? "without faults" : "with " + faults(nemesis);
    }

    /** What can follow "with": {@code 5 nodes}, {@code no faults}, {@code strategy star}. */
    public static String at(String parameter, String value) {
        if (parameter.equals(TestOption.NEMESIS.label())) {
            return value.equals(Condition.NONE) ? "no faults" : faults(value);
        }
        String unit = unit(parameter, value.equals("1"));
        return unit.isEmpty() || !Parameter.isNumber(value) ? parameter + " " + value : value + " " + unit;
    }

    /** The name of an axis with the values of a parameter. */
    public static String axis(String parameter) {
        String unit = unit(parameter, false);
        return unit.isEmpty() ? parameter : unit;
    }

    /** {@code from 3 to 7 nodes}, {@code from topology line to grid}, {@code from kills to pauses}. */
    static String range(String parameter, String from, String to) {
        if (parameter.equals(TestOption.NEMESIS.label())) {
            return "from " + at(parameter, from) + " to " + at(parameter, to);
        }
        return unit(parameter, false).isEmpty()
                ? "from " + at(parameter, from) + " to " + to
                : "from " + from + " to " + at(parameter, to);
    }

    /** {@code a, b and c}. */
    static String list(List<String> items) {
        int last = items.size() - 1;
        return last == 0 ? items.get(0) : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }

    /** {@code kills and pauses} for the nemesis {@code kill,pause}. */
    private static String faults(String nemesis) {
        List<String> labels = TestOption.names(nemesis);
        if (labels.isEmpty()
                || !labels.stream().allMatch(label -> Fault.of(label).isPresent())) {
            return "the faults of the nemesis " + nemesis;
        }
        return list(
                labels.stream().map(label -> Fault.named(label).noun() + "s").toList());
    }

    /** What follows a value of the most common conditions. The others are called by their names. */
    private static String unit(String parameter, boolean isOne) {
        return TestOption.of(parameter)
                .map(option -> switch (option) {
                    case NODE_COUNT -> isOne ? "node" : "nodes";
                    case LATENCY -> "ms of latency";
                    case RATE -> isOne ? "operation per second" : "operations per second";
                    default -> "";
                })
                .orElse("");
    }
}
