package dev.glomers.runner.report.effects;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Effect.Evidence;
import dev.glomers.runner.report.effects.Effect.Interaction;
import dev.glomers.runner.report.effects.Effect.Part;
import dev.glomers.runner.support.statistics.Estimate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A possible effect. Whether it is found depends on how many others a run tests, so it is judged after all have been
 * measured.
 */
record Candidate(
        Condition condition,
        String from,
        String to,
        PairedSettings paired,
        Change change,
        List<Condition> others,
        List<Split> splits) {
    /**
     * If the noise is unknown, each setting must change by this factor. Changes of an interaction must differ by this
     * factor.
     */
    private static final double LARGE_FACTOR = 1.25;
    /** The same for fractions, which are usually close to 1. */
    private static final double LARGE_FACTOR_OF_FRACTION = 1.05;
    /**
     * The parts of an interaction only describe what another test has found, so they need no correction for many tests.
     */
    private static final double SIGNIFICANCE_OF_PART = 0.05;

    /** The pairs at the first value of another condition and at a later one, and how their changes differ. */
    record Split(Condition with, String first, String later, Estimate difference) {}

    /**
     * One candidate for each value of the condition, compared with the first value at which the metric was measured.
     */
    static List<Candidate> of(Variant variant, Metric metric, Condition condition) {
        List<Condition> others = new ArrayList<>(variant.conditions());
        others.remove(condition);
        List<CellRecord> cells = new ArrayList<>(variant.measured());
        cells.removeIf(cell -> cell.metrics().getOrDefault(metric.label(), -1.0) < 0);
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
                candidates.add(new Candidate(
                        condition,
                        values.get(0),
                        values.get(i),
                        paired,
                        paired.change(),
                        others,
                        splits(paired, others)));
            }
        }
        return candidates;
    }

    private static List<Split> splits(PairedSettings paired, List<Condition> others) {
        List<Split> splits = new ArrayList<>();
        for (Condition other : others) {
            List<String> values = paired.valuesOf(other);
            String first = values.get(0);
            for (String later : values.subList(1, values.size())) {
                paired.where(other, later)
                        .excessOver(paired.where(other, first))
                        .ifPresent(difference -> splits.add(new Split(other, first, later, difference)));
            }
        }
        return splits;
    }

    /** The cutoffs are the largest p-values with which an effect and an interaction count as findings in this run. */
    Effect judge(double cutoff, double interactionCutoff) {
        Evidence evidence = evidence(paired, cutoff);
        if (change.estimate().isEmpty() && evidence == Evidence.NONE) {
            return new Effect(paired.metric(), condition, from, to, change, evidence, withoutFaults());
        }
        Optional<Interaction> strongest = splits.stream()
                .filter(split -> split.difference().pValue() <= interactionCutoff)
                .filter(this::isLarge)
                .sorted(Comparator.comparingDouble(
                        split -> -Math.abs(split.difference().value())))
                .map(this::interaction)
                .filter(interaction -> interaction.stronger().isFound())
                .findFirst()
                .or(() -> evidence == Evidence.NONE ? Optional.empty() : onlyWithFaults());
        return new Effect(paired.metric(), condition, from, to, change, evidence, strongest);
    }

    /** If only faults cause outages, a mean that includes the settings without faults understates their change. */
    private Optional<Interaction> onlyWithFaults() {
        for (Condition other : others) {
            List<String> values = paired.valuesOf(other);
            if (change.isAdditive() && other.option() == TestOption.NEMESIS && values.contains(Condition.NONE)) {
                Part faultless = part(other, Condition.NONE);
                return values.stream()
                        .map(value -> part(other, value))
                        .filter(faulty -> faulty.isFound() && faultless.change().isAlwaysZero())
                        .max(Comparator.comparingDouble(
                                faulty -> faulty.change().size()))
                        .map(faulty -> new Interaction(other, faulty, faultless));
            }
        }
        return Optional.empty();
    }

    private Evidence evidence(PairedSettings some, double cutoff) {
        Change there = some.change();
        if (there.estimate().isPresent()) {
            return there.isSignificant(cutoff) && matters(there) ? Evidence.CLEAR : Evidence.NONE;
        }
        boolean isConsistent = some.changeOfEachPair().stream()
                .allMatch(each -> each.isRise() == there.isRise() && matters(each) && isLarge(each.size()));
        return isConsistent ? Evidence.CONSISTENT : Evidence.NONE;
    }

    /** With a single seed, random faults can hide an effect that is consistent in the settings without faults. */
    private Optional<Interaction> withoutFaults() {
        for (Condition other : others) {
            List<String> values = paired.valuesOf(other);
            if (other.option() == TestOption.NEMESIS && values.size() > 1 && values.contains(Condition.NONE)) {
                Part faultless = part(other, Condition.NONE);
                return values.stream()
                        .map(value -> part(other, value))
                        .filter(faulty -> faultless.evidence() == Evidence.CONSISTENT && !faulty.isFound())
                        .map(faulty -> new Interaction(other, faultless, faulty))
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    private Interaction interaction(Split split) {
        Part first = part(split.with(), split.first());
        Part later = part(split.with(), split.later());
        boolean isFirstStronger = first.isFound() == later.isFound()
                ? first.change().size() > later.change().size()
                : first.isFound();
        return isFirstStronger
                ? new Interaction(split.with(), first, later)
                : new Interaction(split.with(), later, first);
    }

    private Part part(Condition other, String value) {
        PairedSettings there = paired.where(other, value);
        return new Part(value, there.change(), evidence(there, SIGNIFICANCE_OF_PART));
    }

    private boolean matters(Change some) {
        return MeaningfulChange.between(paired.metric(), some.before(), some.after());
    }

    private boolean isLarge(Split split) {
        double difference = split.difference().value();
        return isLarge(change.isAdditive() ? StrictMath.log1p(Math.abs(difference) / change.offset()) : difference);
    }

    private boolean isLarge(double logarithm) {
        boolean isFraction = paired.metric().unit() == Metric.Unit.FRACTION && !change.isAdditive();
        return Math.abs(logarithm) >= StrictMath.log(isFraction ? LARGE_FACTOR_OF_FRACTION : LARGE_FACTOR);
    }
}
