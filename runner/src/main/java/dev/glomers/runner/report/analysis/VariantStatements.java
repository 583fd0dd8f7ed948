package dev.glomers.runner.report.analysis;

import static java.util.Comparator.comparingInt;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.EffectStatement.Weight;
import dev.glomers.runner.report.effects.Change;
import dev.glomers.runner.report.effects.Condition;
import dev.glomers.runner.report.effects.Curve;
import dev.glomers.runner.report.effects.Effect;
import dev.glomers.runner.report.effects.Failures;
import dev.glomers.runner.report.effects.HarnessEffect;
import dev.glomers.runner.report.effects.MeaningfulChange;
import dev.glomers.runner.report.effects.Outages;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.effects.VariantEffects;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects everything that the summary can say about one variant. */
final class VariantStatements {
    /** Smaller changes of a latency or a cost are minor. */
    private static final double MAJOR_FACTOR = 1.25;

    /** Users notice requests that are not served much sooner. */
    private static final double MAJOR_FACTOR_OF_SERVICE = 1.05;

    /** A second metric of an aspect replaces the first if its change is this many times as large. */
    private static final double CLEARLY_LARGER = 1.5;

    private final VariantEffects effects;
    private final Variant variant;
    private final List<EffectStatement> statements = new ArrayList<>();

    private VariantStatements(VariantEffects effects) {
        this.effects = effects;
        this.variant = effects.variant();
    }

    /** The most important statement comes first. */
    static List<EffectStatement> of(VariantEffects effects) {
        VariantStatements all = new VariantStatements(effects);
        effects.failures().forEach(all::addFailures);
        all.addOutages();
        all.addEffects();
        effects.variant().conditions().forEach(all::addWhatDoesNotChange);
        return all.statements.stream()
                .sorted(EffectStatement.MOST_IMPORTANT_FIRST)
                .toList();
    }

    private void addFailures(Failures failures) {
        statements.add(new EffectStatement(
                EffectWords.of(failures), failures.condition().option(), Weight.FAILURE, Aspect.LOSS, 0));
    }

    private void addOutages() {
        List<Outages> all = Outages.of(variant);
        Optional<Outages> withoutFaults =
                all.stream().filter(outages -> !outages.hasFaults()).findFirst();
        String noun = variant.measured().size() < variant.cells().size() ? "valid cell" : "cell";
        for (Outages outages : all) {
            OutageWords words = new OutageWords(outages, noun);
            Optional<Effect> throughput = effectOfFault(outages, Metric.THROUGHPUT);
            if (outages.affected() > 0 && (outages.hasFaults() || all.size() == 1)) {
                String text = words.outages(withoutFaults.filter(quiet -> outages.hasFaults()));
                addOfFault(text, Weight.MAJOR, Aspect.OUTAGES, outages.meanDowntimeMs());
                words.durations()
                        .ifPresent(more -> addOfFault(more, Weight.MINOR, Aspect.OUTAGES, outages.meanDowntimeMs()));
            } else if (outages.hasFaults()) {
                String text = words.noOutage(throughput.filter(Effect::isSteady).map(Effect::change));
                addOfFault(text + leftOut(outages), Weight.MAJOR, Aspect.OUTAGES, 0);
            }
            Optional<Effect> indeterminate =
                    effectOfFault(outages, Metric.INFO_FRACTION).filter(VariantStatements::matters);
            indeterminate.ifPresent(effect -> add(EffectWords.ofIndeterminate(effect), effect, Weight.MAJOR));
            // Outages vary so much between seeds that a few repeats rarely prove the loss that they cause.
            if (outages.affected() > 0 || indeterminate.isPresent()) {
                throughput
                        .filter(effect -> !effect.isFound()
                                && matters(effect)
                                && !effect.change().isRise())
                        .ifPresent(effect -> add(EffectWords.ofUnproven(effect), effect, Weight.MAJOR));
            }
        }
    }

    /** The cells that are not valid may be just those with an outage. */
    private String leftOut(Outages outages) {
        long count = variant.cells().stream()
                .filter(cell -> CellGroup.wasTried(cell) && cell.status() != CellStatus.VALID)
                .filter(cell -> Condition.valueOf(cell, TestOption.NEMESIS).equals(outages.nemesis()))
                .count();
        return count == 0
                ? ""
                : " That leaves out %s that %s not valid."
                        .formatted(Plural.of(count, "cell"), count == 1 ? "is" : "are");
    }

    private static boolean matters(Effect effect) {
        return MeaningfulChange.between(
                effect.metric(), effect.change().before(), effect.change().after());
    }

    private Optional<Effect> effectOfFault(Outages outages, Metric metric) {
        return effects.effects().stream()
                .filter(effect -> effect.isOfFault() && effect.metric() == metric)
                .filter(effect -> effect.to().equals(outages.nemesis()))
                .findFirst();
    }

    private void addOfFault(String text, Weight weight, Aspect aspect, double size) {
        statements.add(new EffectStatement(text, TestOption.NEMESIS, weight, aspect, size));
    }

    private void add(String text, Effect effect, Weight weight) {
        Aspect aspect = Aspect.of(effect.metric());
        statements.add(new EffectStatement(
                text,
                effect.condition().option(),
                weight,
                aspect,
                effect.largest().size()));
    }

    /** Adds one statement for each aspect that a condition changes, and one for each way in which the harness acts. */
    private void addEffects() {
        Set<HarnessEffect> explained = EnumSet.noneOf(HarnessEffect.class);
        List<Effect> ofSystem = new ArrayList<>();
        for (Effect effect : EffectSummary.foremost(effects)) {
            Optional<HarnessEffect> harness = HarnessEffect.of(variant, effect);
            if (harness.isPresent()) {
                if (explained.add(harness.get())) {
                    add(EffectWords.of(effect, harness.get()), effect, Weight.HARNESS);
                }
            } else if (!effect.isOfFault() || !effect.metric().isUsuallyZero()) {
                // The statements about outages already say the rest.
                ofSystem.add(effect);
            }
        }
        CellGroup.by(ofSystem, it -> List.of(it.condition(), it.to(), Aspect.of(it.metric()))).values().stream()
                .map(VariantStatements::mostTelling)
                .forEach(effect -> add(sentence(effect), effect, weight(effect)));
    }

    private static Effect mostTelling(List<Effect> largestFirst) {
        Effect largest = largestFirst.get(0);
        List<Metric> metrics = Aspect.of(largest.metric()).metrics();
        Effect usual = largestFirst.stream()
                .min(comparingInt(effect -> metrics.indexOf(effect.metric())))
                .orElseThrow();
        return largest.largest().size() > CLEARLY_LARGER * usual.largest().size() ? largest : usual;
    }

    private String sentence(Effect effect) {
        if (effect.metric() == Metric.THROUGHPUT
                && effect.condition().option() == TestOption.RATE
                && effect.largest().isRise()) {
            // Had it kept up, this would be an effect of the harness.
            return EffectWords.ofSaturation(effect);
        }
        Optional<Curve> curve = Curve.of(variant, effect.metric(), effect.condition()).stream()
                .findFirst()
                .filter(first ->
                        !effect.metric().isUsuallyZero() && effect.largest().isRise());
        Optional<Curve.Shape> shape = curve.flatMap(Curve::shape).filter(it -> it != Curve.Shape.CONSTANT);
        if (shape.isEmpty()) {
            return EffectWords.of(effect);
        }
        boolean namesNemesis = variant.conditions().stream().anyMatch(it -> it.option() == TestOption.NEMESIS);
        return EffectWords.of(effect, curve.orElseThrow(), shape.get(), namesNemesis);
    }

    private static Weight weight(Effect effect) {
        Change change = effect.largest();
        Aspect aspect = Aspect.of(effect.metric());
        if (MeaningfulChange.isLatency(effect.metric())
                && Math.max(change.before(), change.after()) < HarnessEffect.OWN_DELAY_MS) {
            return Weight.MINOR;
        }
        boolean isService = aspect == Aspect.THROUGHPUT || aspect == Aspect.SUCCESS;
        double least = isService ? MAJOR_FACTOR_OF_SERVICE : MAJOR_FACTOR;
        return change.size() >= StrictMath.log(least) ? Weight.MAJOR : Weight.MINOR;
    }

    /**
     * Names the aspects that a condition leaves alone, and those for which the data cannot tell. An aspect that was not
     * measured is in neither list.
     */
    private void addWhatDoesNotChange(Condition condition) {
        List<Effect> tested = effects.effects().stream()
                .filter(effect -> effect.condition().equals(condition))
                .toList();
        List<Aspect> steady = new ArrayList<>();
        List<Aspect> undecided = new ArrayList<>();
        for (Aspect aspect : Aspect.values()) {
            List<Effect> own = tested.stream()
                    .filter(effect -> Aspect.of(effect.metric()) == aspect)
                    .toList();
            boolean isNamed = own.stream().anyMatch(Effect::isFound)
                    || statements.stream()
                            .anyMatch(it -> it.condition() == condition.option() && it.aspect() == aspect);
            if (!isNamed && !own.stream().allMatch(effect -> effect.change().isAlwaysZero())) {
                (own.stream().allMatch(Effect::isSteady) ? steady : undecided).add(aspect);
            }
        }
        boolean hasMajorStatement = statements.stream()
                .anyMatch(it ->
                        it.condition() == condition.option() && it.weight().compareTo(Weight.MAJOR) <= 0);
        boolean isCurve = condition.isNumeric() && condition.values().size() >= Curve.MIN_VALUES;
        if (!steady.isEmpty() && (isCurve || !hasMajorStatement)) {
            String text = EffectWords.ofSteady(condition, tested, steady);
            statements.add(new EffectStatement(text, condition.option(), Weight.STEADY, steady.get(0), 0));
        }
        if (!undecided.isEmpty() && !hasMajorStatement) {
            boolean isNoiseKnown = tested.stream().allMatch(Effect::hasKnownNoise);
            String text = EffectWords.ofUndecided(condition, undecided, isNoiseKnown);
            statements.add(new EffectStatement(text, condition.option(), Weight.UNDECIDED, undecided.get(0), 0));
        }
    }
}
