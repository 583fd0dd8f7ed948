package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.support.statistics.Estimate;
import dev.glomers.runner.support.statistics.FalseDiscoveryRate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What each condition does to the verdicts and to each key metric of one variant.
 *
 * @param effects all that could be measured, found or not, the largest first
 */
public record VariantEffects(Variant variant, List<Effect> effects, List<Failures> failures) {
    /** The share of a run's effects that may be chance. */
    private static final double FALSE_EFFECTS = 0.05;
    /** Interactions are rarer than effects, so they need stronger evidence. */
    private static final double FALSE_INTERACTIONS = 0.02;

    /**
     * Analyzes the cells of a run. Variants about which there is nothing to say, because no condition varies, are left
     * out.
     */
    public static List<VariantEffects> of(List<CellRecord> cells) {
        List<Variant> variants = Variant.of(cells);
        List<List<Candidate>> candidates =
                variants.stream().map(VariantEffects::candidates).toList();
        List<Estimate> changes = new ArrayList<>();
        List<Estimate> interactions = new ArrayList<>();
        for (Candidate candidate : candidates.stream().flatMap(List::stream).toList()) {
            candidate.change().estimate().ifPresent(changes::add);
            candidate.splits().forEach(split -> interactions.add(split.difference()));
        }
        double cutoff = FalseDiscoveryRate.cutoff(changes, FALSE_EFFECTS);
        double interactionCutoff = FalseDiscoveryRate.cutoff(interactions, FALSE_INTERACTIONS);
        List<VariantEffects> all = new ArrayList<>();
        for (int i = 0; i < variants.size(); i++) {
            List<Effect> effects = candidates.get(i).stream()
                    .map(candidate -> candidate.judge(cutoff, interactionCutoff))
                    .sorted(Comparator.comparingDouble(
                            effect -> -effect.largest().size()))
                    .toList();
            List<Failures> failures = Failures.of(variants.get(i));
            if (!effects.isEmpty() || !failures.isEmpty()) {
                all.add(new VariantEffects(variants.get(i), effects, failures));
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

    public List<Effect> found() {
        return effects.stream().filter(Effect::isFound).toList();
    }
}
