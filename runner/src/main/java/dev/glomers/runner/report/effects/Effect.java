package dev.glomers.runner.report.effects;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What changing one condition, or the design, from its first value to another does to one metric.
 *
 * @param where the faults of the compared settings, as in {@code nemesis=partition}; empty unless they vary, too
 * @param pairs all that were planned, also those without a valid test
 */
public record Effect(
        String condition, String from, String to, String where, List<SettingPair> pairs, MetricChange change) {

    /** The tests of two settings that differ only in the effect's condition. */
    public record SettingPair(List<CellRecord> before, List<CellRecord> after) {
        /** Empty if a side has no valid test, so that excluded and failed cells can't pass for an effect. */
        public Optional<SamplePair> samples(Metric metric) {
            return SamplePair.of(
                    metric,
                    before.stream().filter(Variant::isMeasured).toList(),
                    after.stream().filter(Variant::isMeasured).toList());
        }

        /** If so, the valid repeats are only the lucky ones. */
        public boolean hasFailure() {
            return Stream.concat(before.stream(), after.stream())
                    .anyMatch(cell ->
                            CellGroup.wasTried(cell) && !cell.hasEngineFailed() && cell.status() != CellStatus.VALID);
        }
    }

    /** The effects of one of a variant's conditions. */
    public static List<Effect> of(Variant variant, Condition condition, Metric metric) {
        List<CellRecord> cells = new ArrayList<>(variant.cells());
        cells.sort(comparing(cell -> condition.values().indexOf(condition.of(cell))));
        return along(condition.name(), condition::of, cells, variant.conditionsBesides(condition), metric);
    }

    /**
     * Compares each value with the first one at which the metric was measured. Each kind of fault has its own effects.
     *
     * @param cells in the order of their values
     * @param others the conditions that are held equal
     */
    static List<Effect> along(
            String name,
            Function<CellRecord, String> valueOf,
            List<CellRecord> cells,
            List<Condition> others,
            Metric metric) {
        List<Effect> effects = new ArrayList<>();
        CellGroup.by(cells, cell -> faults(cell, others)).forEach((where, own) -> {
            List<List<CellRecord>> byValue = CellGroup.by(own, valueOf).values().stream()
                    .filter(tests -> tests.stream().anyMatch(it -> Variant.isMeasured(it) && it.metric(metric) != null))
                    .toList();
            for (int i = 1; i < byValue.size(); i++) {
                List<SettingPair> pairs = paired(byValue.get(0), byValue.get(i), others);
                List<SamplePair> samples = samples(pairs, metric);
                if (!samples.isEmpty()) {
                    String from = valueOf.apply(byValue.get(0).get(0));
                    String to = valueOf.apply(byValue.get(i).get(0));
                    effects.add(new Effect(name, from, to, where, pairs, ChangeRule.USUAL.judge(metric, samples)));
                }
            }
        });
        return effects;
    }

    private static String faults(CellRecord cell, List<Condition> conditions) {
        return conditions.stream()
                .filter(Condition::setsFaults)
                .map(it -> it.name() + "=" + it.of(cell))
                .collect(joining(","));
    }

    private static List<SettingPair> paired(List<CellRecord> before, List<CellRecord> after, List<Condition> others) {
        Function<CellRecord, List<String>> setting =
                cell -> others.stream().map(it -> it.of(cell)).toList();
        Map<List<String>, List<CellRecord>> counterparts = CellGroup.by(after, setting);
        return CellGroup.by(before, setting).entrySet().stream()
                .map(it -> new SettingPair(it.getValue(), counterparts.getOrDefault(it.getKey(), List.of())))
                .filter(pair -> !pair.after().isEmpty())
                .toList();
    }

    private static List<SamplePair> samples(List<SettingPair> pairs, Metric metric) {
        return pairs.stream().flatMap(pair -> pair.samples(metric).stream()).toList();
    }

    /** How many pairs the change rests on. */
    int settings() {
        return samples(pairs, change.metric()).size();
    }
}
