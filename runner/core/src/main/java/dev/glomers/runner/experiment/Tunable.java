package dev.glomers.runner.experiment;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A parameter of a node, or a variable {@code env.NAME}, and the values that {@code glomers tune} may give it. A range
 * ascends.
 */
public record Tunable(String name, List<String> values, boolean isRange) {
    static final String ENVIRONMENT_PREFIX = "env.";
    /** Neighbours in a long range differ by this factor. */
    private static final double STEP = 1.005;

    private static final int MAX_VALUES = 1_000;

    /** Every whole number, if there are not too many; else numbers in equal proportions. */
    static Tunable range(String name, double from, double to, boolean isWhole, String unit) {
        Set<String> values = new LinkedHashSet<>();
        boolean isShort = isWhole && to - from < MAX_VALUES;
        boolean isProportional = from > 0;
        int steps = isShort
                ? (int) (to - from)
                : (int) Math.min(MAX_VALUES, isProportional ? Math.ceil(Math.log(to / from) / Math.log(STEP)) : 200);
        for (int i = 0; i <= steps; i++) {
            double part = (double) i / steps;
            double value = isProportional && !isShort ? from * Math.pow(to / from, part) : from + (to - from) * part;
            values.add((isWhole ? Long.toString(Math.round(value)) : String.format(Locale.ROOT, "%.4g", value)) + unit);
        }
        return new Tunable(name, List.copyOf(values), true);
    }

    static boolean isVariable(String name) {
        return name.startsWith(ENVIRONMENT_PREFIX);
    }

    /** Values that show whether a node takes all of them. */
    List<String> ends() {
        return isRange ? List.of(values.get(0), values.get(values.size() - 1)) : values;
    }

    static NodeSpec set(NodeSpec node, Map<String, String> values) {
        List<String> arguments = new ArrayList<>(node.arguments());
        SortedMap<String, String> environment = new TreeMap<>();
        values.forEach((name, value) -> {
            if (isVariable(name)) {
                environment.put(name.substring(ENVIRONMENT_PREFIX.length()), value);
                return;
            }
            String flag = "--" + Parameters.named(name).bare();
            int index = arguments.indexOf(flag);
            if (index >= 0 && index + 1 < arguments.size()) {
                arguments.set(index + 1, value);
            } else {
                arguments.addAll(List.of(flag, value));
            }
        });
        if (environment.isEmpty() || !(node instanceof NodeSpec.Command command)) {
            return node.withArguments(arguments);
        }
        // Without a workplace, the executable's path is absolute.
        NodeSetup setup = command.workplace()
                .orElseGet(() -> new NodeSetup(
                        command.label(), command.mainFile().resolveSibling(""), new TreeMap<>(), Optional.empty()));
        SortedMap<String, String> all = new TreeMap<>(setup.environment());
        all.putAll(environment);
        NodeSetup changed =
                new NodeSetup(setup.node(), setup.folder(), all, setup.build(), setup.user(), setup.built());
        return new NodeSpec.Command(command.executable(), arguments, Optional.of(changed));
    }
}
