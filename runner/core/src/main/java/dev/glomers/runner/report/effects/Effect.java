package dev.glomers.runner.report.effects;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What changing one condition, or the design, from its first value to another does to one metric.
 *
 * @param where the faults of the compared settings, as in {@code nemesis=partition}; empty unless they vary, too
 * @param settings how many pairs of configurations the change rests on
 */
public record Effect(
        String condition,
        String from,
        String to,
        String where,
        int settings,
        boolean hasGeometricMeans,
        MetricChange change) {
    /** The effects of one of a variant's conditions, while the rest of {@code all} are held equal. */
    static List<Effect> of(Variant variant, String condition, List<String> all, Metric metric) {
        List<CellRecord> cells = new ArrayList<>(Axes.sorted(variant.cells(), List.of(condition)));
        // Faults are compared with their absence, wherever the experiment lists it.
        cells.sort(comparing(cell -> !Axes.value(cell, condition).equals(Axes.NONE)));
        List<String> others = all.stream().filter(it -> !it.equals(condition)).toList();
        return along(condition, cell -> Axes.value(cell, condition), cells, others, metric);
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
            List<String> others,
            Metric metric) {
        List<Effect> effects = new ArrayList<>();
        CellGroup.by(cells, cell -> faults(cell, others)).forEach((where, own) -> {
            // Only valid tests count, so that excluded and failed ones can't pass for an effect.
            List<List<CellRecord>> byValue = CellGroup.by(own, valueOf).values().stream()
                    .map(tests -> tests.stream().filter(Variant::isMeasured).toList())
                    .filter(tests -> tests.stream().anyMatch(it -> it.metric(metric) != null))
                    .toList();
            for (int i = 1; i < byValue.size(); i++) {
                List<Contrast> samples = contrasts(byValue.get(0), byValue.get(i), others, metric);
                if (!samples.isEmpty()) {
                    String from = valueOf.apply(byValue.get(0).get(0));
                    String to = valueOf.apply(byValue.get(i).get(0));
                    effects.add(new Effect(
                            name,
                            from,
                            to,
                            where,
                            samples.size(),
                            ChangeRule.hasGeometricMeans(metric, samples),
                            ChangeRule.USUAL.judge(metric, samples)));
                }
            }
        });
        return effects;
    }

    private static String faults(CellRecord cell, List<String> conditions) {
        return conditions.stream()
                .filter(it -> it.equals(Axes.NEMESIS) || it.equals(TestOption.STALL.label()))
                .map(it -> it + "=" + Axes.value(cell, it))
                .collect(joining(","));
    }

    private static List<Contrast> contrasts(
            List<CellRecord> before, List<CellRecord> after, List<String> others, Metric metric) {
        Function<CellRecord, List<String>> setting =
                cell -> others.stream().map(it -> Axes.value(cell, it)).toList();
        Map<List<String>, List<CellRecord>> counterparts = CellGroup.by(after, setting);
        return CellGroup.by(before, setting).entrySet().stream()
                .map(it -> Contrast.of(metric, it.getValue(), counterparts.getOrDefault(it.getKey(), List.of())))
                .flatMap(Optional::stream)
                .toList();
    }
}
