package dev.glomers.runner.report.effects;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Effect.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A possible effect. Whether it is found depends on how many others a run tests, so it is judged after all have been
 * measured.
 */
record Candidate(Condition condition, String from, String to, String where, PairedSettings paired, Change change) {
    /** If the noise is unknown, each setting must change by this factor. */
    private static final double LARGE_FACTOR = 1.25;
    /** The same for fractions, which are usually close to 1. */
    private static final double LARGE_FACTOR_OF_FRACTION = 1.05;

    /** Each nemesis has its own candidates, so that no mean mixes tests with and without faults. */
    static List<Candidate> of(Variant variant, Metric metric, Condition condition) {
        List<Condition> others = new ArrayList<>(variant.conditions());
        others.remove(condition);
        List<CellRecord> cells = new ArrayList<>(variant.measured());
        cells.removeIf(cell -> cell.metrics().getOrDefault(metric.label(), -1.0) < 0);
        Optional<Condition> nemesis = others.stream()
                .filter(other -> other.option() == TestOption.NEMESIS)
                .findFirst();
        List<Candidate> candidates = new ArrayList<>();
        CellGroup.by(
                        cells,
                        cell -> nemesis.map(it -> it.name() + "=" + it.of(cell)).orElse(""))
                .forEach((where, own) -> candidates.addAll(of(own, where, metric, condition, others)));
        return candidates;
    }

    /** One candidate for each value of the condition, compared with the first value at which the metric was measured. */
    private static List<Candidate> of(
            List<CellRecord> cells, String where, Metric metric, Condition condition, List<Condition> others) {
        Map<String, List<CellRecord>> byValue = CellGroup.by(cells, condition::of);
        List<String> values =
                condition.values().stream().filter(byValue::containsKey).toList();
        List<Map<List<String>, List<CellRecord>>> bySetting = new ArrayList<>();
        for (String value : values) {
            bySetting.add(CellGroup.by(
                    byValue.getOrDefault(value, List.of()),
                    cell -> others.stream().map(other -> other.of(cell)).toList()));
        }
        List<Candidate> candidates = new ArrayList<>();
        for (int i = 1; i < values.size(); i++) {
            PairedSettings paired = PairedSettings.of(metric, bySetting.get(0), bySetting.get(i));
            if (!paired.pairs().isEmpty()) {
                candidates.add(new Candidate(condition, values.get(0), values.get(i), where, paired, paired.change()));
            }
        }
        return candidates;
    }

    /** @param cutoff the largest p-value with which an effect counts as found in this run */
    Effect judge(double cutoff) {
        return new Effect(paired.metric(), condition, from, to, where, change, evidence(cutoff));
    }

    private Evidence evidence(double cutoff) {
        if (change.estimate().isPresent()) {
            return change.isSignificant(cutoff) && matters(change) ? Evidence.CLEAR : Evidence.NONE;
        }
        boolean isConsistent = paired.changeOfEachPair().stream()
                .allMatch(each -> each.isRise() == change.isRise() && matters(each) && isLarge(each.size()));
        return isConsistent && !paired.hasFaultsOnBothSides() ? Evidence.CONSISTENT : Evidence.NONE;
    }

    private boolean matters(Change some) {
        return MeaningfulChange.between(paired.metric(), some.before(), some.after());
    }

    private boolean isLarge(double logarithm) {
        boolean isFraction = paired.metric().unit() == Metric.Unit.FRACTION && !change.isAdditive();
        return Math.abs(logarithm) >= StrictMath.log(isFraction ? LARGE_FACTOR_OF_FRACTION : LARGE_FACTOR);
    }
}
