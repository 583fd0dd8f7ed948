package dev.glomers.runner.experiment;

import dev.glomers.bench.hunt.FaultSeeds;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the cells of a matrix need to agree on one seed for each repeat, even if only one of them runs.
 *
 * @param faultOptions the values of {@link FaultSeeds#OPTIONS} for each way in which the matrix injects faults. The
 *     shared seed should hit a node with each of them
 */
public record SharedSeed(List<Map<TestOption, String>> faultOptions) {
    /** For the cells of one case. */
    static SharedSeed of(List<Cell> cells) {
        // Faults that hit a node of a small cluster also hit one of a larger cluster, so the smallest one decides.
        Map<Object, Map<TestOption, String>> smallest = new LinkedHashMap<>();
        for (Cell cell : cells) {
            if (cell.options().containsKey(TestOption.NEMESIS.label()) && hasNodeCount(cell)) {
                Map<TestOption, String> options = faultOptionsOf(cell);
                Map<TestOption, String> schedule = new EnumMap<>(options);
                schedule.remove(TestOption.NODE_COUNT);
                // Many faults never hit a single node, which must not hide the clusters in which they can.
                Object key = List.of(schedule, nodes(options) == 1);
                smallest.merge(key, options, (one, other) -> nodes(one) <= nodes(other) ? one : other);
            }
        }
        return new SharedSeed(List.copyOf(smallest.values()));
    }

    /** A wrong value is reported elsewhere. */
    private static boolean hasNodeCount(Cell cell) {
        return OptionRules.mistake(TestOption.NODE_COUNT, cell.option(TestOption.NODE_COUNT))
                .isEmpty();
    }

    public static Map<TestOption, String> faultOptionsOf(Cell cell) {
        Map<TestOption, String> options = new EnumMap<>(TestOption.class);
        FaultSeeds.OPTIONS.forEach(option -> options.put(option, cell.option(option)));
        return options;
    }

    public static int nodes(Map<TestOption, String> options) {
        return Integer.parseInt(options.getOrDefault(TestOption.NODE_COUNT, "1"));
    }

    /**
     * What takes the place of the cell's id when its seed is drawn: the first nemesis of the matrix, and the cell's repeat.
     * Cases with the same faults therefore have the same seeds, too.
     */
    public String seedName(Cell cell) {
        SortedMap<String, String> shared = new TreeMap<>(cell.parameters());
        shared.keySet().retainAll(List.of("repeat"));
        if (!faultOptions.isEmpty()) {
            shared.put(TestOption.NEMESIS.label(), faultOptions.get(0).getOrDefault(TestOption.NEMESIS, ""));
        }
        return Cell.idOf("", shared, "matrix");
    }
}
