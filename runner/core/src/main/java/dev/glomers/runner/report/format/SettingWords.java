package dev.glomers.runner.report.format;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the values of a matrix in sentences and charts. */
public final class SettingWords {
    /** The beginning of the parameters that are environment variables. */
    private static final String VARIABLE = "env.";

    /** A sentence names the design, then the conditions, and then the faults. */
    private static final List<String> PREPOSITIONS = List.of("for", "with", "without", "under");

    private SettingWords() {}

    /** Some values of one parameter in a sentence: {@code with} {@code 5 or 25 nodes}. */
    public record Place(String preposition, String words) {}

    /** Faults have the names that tables and experiments give them. */
    public static Place place(String parameter, List<String> values) {
        if (parameter.equals(Axes.NEMESIS)) {
            List<String> faults = values.stream()
                    .filter(value -> !value.equals(Axes.NONE))
                    .map(value -> label(parameter, value))
                    .toList();
            if (faults.size() == values.size()) {
                return new Place("under", Enumeration.or(faults));
            }
            return new Place("without", faults.isEmpty() ? "faults" : "faults or under " + Enumeration.or(faults));
        }
        List<String> sorted = Axes.areNumbers(values)
                ? values.stream().sorted(comparingDouble(Axes::number)).toList()
                : values;
        return new Place("with", SafeText.visible(withUnit(parameter, Enumeration.or(sorted))));
    }

    /** {@code for star with 5 nodes and 10 ms of latency under slow}. */
    public static String together(List<Place> places) {
        return CellGroup.by(places, Place::preposition).entrySet().stream()
                .sorted(Map.Entry.comparingByKey(comparingInt(PREPOSITIONS::indexOf)))
                .map(alike -> alike.getKey() + " "
                        + Enumeration.and(
                                alike.getValue().stream().map(Place::words).toList()))
                .collect(joining(" "));
    }

    /** One value or a list of values, with as much of the parameter's name as a label needs: {@code 3 or 5 nodes}. */
    public static String label(String parameter, String values) {
        return SafeText.visible(
                switch (parameter) {
                    case Axes.CASE -> values;
                    case "node", "program", "command", "strategy" ->
                        values.equals(Axes.NONE) ? "default " + parameter : values;
                    case "nemesis" -> values.replace(Axes.NONE, "no faults");
                    case "topology" -> values + " topology";
                    case "time-limit" -> "tests of " + values + " s";
                    case "nemesis-interval" -> "faults change about every " + values + " s";
                    case "concurrency" -> clients(values);
                    default -> withUnit(parameter, values);
                });
    }

    private static String withUnit(String parameter, String values) {
        String unit = unit(parameter, values.equals("1"));
        return unit.isEmpty() ? named(parameter, values) : values + " " + unit;
    }

    private static String named(String parameter, String values) {
        return parameter.startsWith(VARIABLE)
                ? parameter.substring(VARIABLE.length()) + "=" + values
                : parameter + " " + values + timeUnit(parameter);
    }

    /** A parameter in a sentence: {@code the node count}, {@code flush-interval}. */
    public static String noun(String parameter) {
        return TestOption.of(parameter)
                .map(option -> switch (option) {
                    case NODE_COUNT -> "the node count";
                    case LATENCY -> "the network's latency";
                    case NEMESIS -> "the fault";
                    case NEMESIS_INTERVAL -> "the interval between faults";
                    case RATE -> "the request rate";
                    default -> parameter;
                })
                .orElseGet(() -> SafeText.visible(
                        parameter.startsWith(VARIABLE) ? parameter.substring(VARIABLE.length()) : parameter));
    }

    /** What follows the {@link #noun} and "from": {@code 10 to 100 ms}. */
    public static String range(String parameter, String from, String to) {
        return SafeText.visible(from + " to " + to + timeUnit(parameter));
    }

    /** {@code latency 100 ms → 150 ms}. */
    public static String change(String parameter, String before, String after) {
        String unit = TestOption.of(parameter).equals(Optional.of(TestOption.RATE)) ? "/s" : timeUnit(parameter);
        return Stream.of(before, after)
                .map(value -> Axes.areNumbers(List.of(value)) ? value + unit : value)
                .collect(joining(" → ", parameter + " ", ""));
    }

    /** The unit of an option whose values are times, after a blank. */
    private static String timeUnit(String parameter) {
        return TestOption.of(parameter)
                .map(option -> switch (option) {
                    case LATENCY, SYNC_DELAY, JITTER, STALL -> " ms";
                    case NEMESIS_INTERVAL, STALL_INTERVAL, TIME_LIMIT -> " s";
                    default -> "";
                })
                .orElse("");
    }

    /** What can follow "per", if one more of the parameter is a natural step. */
    public static Optional<String> step(String parameter) {
        return TestOption.of(parameter).flatMap(option -> switch (option) {
            case NODE_COUNT -> Optional.of("node");
            case LATENCY -> Optional.of("ms of latency");
            default -> Optional.empty();
        });
    }

    private static String clients(String values) {
        boolean isPerNode = values.matches("\\d+n");
        String count = isPerNode ? values.replace("n", "") : values;
        return count + (count.equals("1") ? " client" : " clients") + (isPerNode ? " per node" : "");
    }

    /** The name of an axis with the values of a parameter. */
    public static String axis(String parameter) {
        String unit = unit(parameter, false);
        return unit.isEmpty() ? parameter + (timeUnit(parameter).isEmpty() ? "" : " in" + timeUnit(parameter)) : unit;
    }

    /** What follows a value of the most common conditions. The others are called by their names. */
    private static String unit(String parameter, boolean isOne) {
        return TestOption.of(parameter)
                .map(option -> switch (option) {
                    case NODE_COUNT -> isOne ? "node" : "nodes";
                    case LATENCY -> "ms of latency";
                    case RATE -> isOne ? "request/s" : "requests/s";
                    default -> "";
                })
                .orElse("");
    }

    /** The arguments that the experiment gives the test's node, beside its strategy: {@code keep-in: storage}. */
    public static String arguments(CellRecord cell) {
        return SafeText.visible(cell.parameters().keySet().stream()
                .filter(name ->
                        !Axes.isOption(name) && !Axes.TASKS.contains(name) && !CellGroup.REPETITION.contains(name))
                .filter(name -> !Axes.PROGRAM.contains(name) && !name.equals("strategy"))
                .map(name -> name + ": " + Axes.value(cell, name))
                .collect(joining(", ")));
    }
}
