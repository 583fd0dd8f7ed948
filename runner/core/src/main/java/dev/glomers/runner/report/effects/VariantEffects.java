package dev.glomers.runner.report.effects;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What each condition does to each key metric of one variant, or what the choice of the design does in one case.
 *
 * @param label that of the variant, or the name of the case
 * @param effects all that could be measured, clear or not, the largest first
 */
public record VariantEffects(String label, List<Effect> effects) {
    /** Leaves out the variants and cases in which nothing varies. */
    public static List<VariantEffects> of(List<CellRecord> cells) {
        List<VariantEffects> all = new ArrayList<>();
        for (Variant variant : Variant.of(cells)) {
            List<String> conditions = Axes.ofConditions(variant.cells());
            all.add(ofKeyMetrics(
                    variant.label(),
                    metric -> conditions.stream()
                            .flatMap(condition -> Effect.of(variant, condition, conditions, metric).stream())));
        }
        CellGroup.by(cells, CellRecord::name).forEach((name, ofCase) -> {
            CellGroup.by(ofCase, cell -> values(cell, Axes.TASKS)).forEach((task, own) -> {
                all.add(ofDesigns(own.size() == ofCase.size() ? name : (name + " " + task).strip(), own));
            });
        });
        all.removeIf(it -> it.effects().isEmpty());
        return all;
    }

    private static VariantEffects ofDesigns(String label, List<CellRecord> cells) {
        List<String> varying = Axes.ofDesigns(cells);
        String name = String.join(",", varying);
        List<String> conditions = Axes.ofConditions(cells);
        return ofKeyMetrics(
                label, metric -> Effect.along(name, cell -> values(cell, varying), cells, conditions, metric).stream());
    }

    private static String values(CellRecord cell, List<String> parameters) {
        return parameters.stream()
                .map(name -> cell.parameters().getOrDefault(name, Axes.NONE))
                .collect(joining(","));
    }

    private static VariantEffects ofKeyMetrics(String label, Function<Metric, Stream<Effect>> effects) {
        return new VariantEffects(
                label,
                Metric.key().stream()
                        .flatMap(effects)
                        .sorted(comparing(effect -> -effect.change().size()))
                        .toList());
    }
}
