package dev.glomers.runner.experiment;

import dev.glomers.bench.hunt.FaultSeeds;
import dev.glomers.bench.plan.OptionRules;
import dev.glomers.bench.plan.TestOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What the cells of a matrix need to agree on one seed for each repeat, even if only one of them runs.
 *
 * @param faultOptions the values of {@link FaultSeeds#OPTIONS} for each way in which the matrix injects faults. The
 *     shared seed should hit a node with each of them
 * @param twin for a cell outside of a matrix, the id of the earlier one that asks for the same test
 */
public record SharedSeed(List<Map<TestOption, String>> faultOptions, Optional<String> twin) {
    /**
     * Gives a cell the seed of an earlier one that has the same options and node, so that their test has to run only once.
     *
     * @param nodeOf stands for the node of a cell; empty to leave the cell as it is
     */
    static List<Cell> amongTwins(List<Cell> cells, Function<Cell, Optional<?>> nodeOf) {
        Map<List<Object>, String> first = new LinkedHashMap<>();
        List<Cell> seeded = new ArrayList<>();
        for (Cell cell : cells) {
            Optional<?> node = nodeOf.apply(cell);
            boolean hasSeedOfId =
                    cell.sharedSeed().isEmpty() && !cell.parameters().containsKey(Experiment.NODE);
            List<Object> test = List.of(
                    node, cell.workload(), cell.options(), cell.parameters().getOrDefault("repeat", ""));
            String twin = hasSeedOfId && node.isPresent() ? first.putIfAbsent(test, cell.id()) : null;
            seeded.add(
                    twin == null
                            ? cell
                            : cell.withSharedSeed(Optional.of(new SharedSeed(List.of(), Optional.of(twin)))));
        }
        return seeded;
    }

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
        return new SharedSeed(List.copyOf(smallest.values()), Optional.empty());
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
        if (twin.isPresent()) {
            return twin.get();
        }
        SortedMap<String, String> shared = new TreeMap<>(cell.parameters());
        shared.keySet().retainAll(List.of("repeat"));
        if (!faultOptions.isEmpty()) {
            shared.put(TestOption.NEMESIS.label(), faultOptions.get(0).getOrDefault(TestOption.NEMESIS, ""));
        }
        return Cell.idOf("", shared, "matrix");
    }
}
