package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.FalseDiscoveryRate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What each condition does to each key metric of one variant.
 *
 * @param effects all that could be measured, found or not, the largest first
 */
public record VariantEffects(Variant variant, List<Effect> effects) {
    /** The share of a run's effects that may be chance. */
    private static final double FALSE_EFFECTS = 0.05;

    /**
     * Analyzes the cells of a run. Variants about which there is nothing to say, because no condition varies, are left
     * out.
     */
    public static List<VariantEffects> of(List<CellRecord> cells) {
        List<Variant> variants = Variant.of(cells);
        List<List<Candidate>> candidates =
                variants.stream().map(VariantEffects::candidates).toList();
        List<Estimate> changes = candidates.stream()
                .flatMap(List::stream)
                .flatMap(candidate -> candidate.change().estimate().stream())
                .toList();
        double cutoff = FalseDiscoveryRate.cutoff(changes, FALSE_EFFECTS);
        List<VariantEffects> all = new ArrayList<>();
        for (int i = 0; i < variants.size(); i++) {
            List<Effect> effects = candidates.get(i).stream()
                    .map(candidate -> candidate.judge(cutoff))
                    .sorted(Comparator.comparingDouble(
                            effect -> -effect.change().size()))
                    .toList();
            if (!effects.isEmpty()) {
                all.add(new VariantEffects(variants.get(i), effects));
            }
        }
        return all;
    }

    private static List<Candidate> candidates(Variant variant) {
        List<Candidate> candidates = new ArrayList<>();
        for (Metric metric : Metric.key()) {
            variant.conditions().forEach(condition -> candidates.addAll(Candidate.of(variant, metric, condition)));
        }
        return candidates;
    }
}
