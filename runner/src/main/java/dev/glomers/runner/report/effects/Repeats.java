package dev.glomers.runner.report.effects;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The repeats of a cell in one run.
 *
 * @param isVirtual whether they ran in virtual time, where a seed decides the whole test
 */
public record Repeats(List<Repeat> all, boolean hasFaults, boolean isVirtual) {
    /**
     * @param seed empty if the harness has none
     * @param metrics by {@link Metric#label}
     */
    public record Repeat(String seed, Map<String, Double> metrics) {}

    public static Repeats of(CellGroup group, boolean isVirtual) {
        List<Repeat> all = group.cells().stream()
                .map(cell -> new Repeat(Objects.toString(cell.seed(), ""), cell.metrics()))
                .toList();
        return new Repeats(all, hasFaults(group.parameters()), isVirtual);
    }

    /** Whether a cell with these parameters has a nemesis, stalls, or a scenario, which may script faults. */
    public static boolean hasFaults(Map<String, String> parameters) {
        String nemesis = parameters.getOrDefault(TestOption.NEMESIS.label(), "");
        String stall = parameters.getOrDefault(TestOption.STALL.label(), TestOption.STALL.defaultValue());
        return !(nemesis.isEmpty() || nemesis.equals(Condition.NONE))
                || !stall.equals(TestOption.STALL.defaultValue())
                || parameters.containsKey("scenario");
    }

    /**
     * The values of a metric, by a key that repeats with the same seed share across runs. In virtual time, a test that
     * ran twice with one seed counts once, because the second run adds no evidence.
     */
    SortedMap<String, Double> values(Metric metric) {
        SortedMap<String, Double> values = new TreeMap<>();
        Set<String> seen = new TreeSet<>();
        for (Repeat repeat : all) {
            Double value = repeat.metrics().get(metric.label());
            boolean isReproducible = isVirtual && !repeat.seed().isEmpty();
            if (value != null && (seen.add(repeat.seed() + " " + value) || !isReproducible)) {
                values.put(
                        values.containsKey(repeat.seed()) ? repeat.seed() + "/" + values.size() : repeat.seed(), value);
            }
        }
        return values;
    }
}
