package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingDouble;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.MetricChange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says what faults, a number or another condition do to a metric. */
record EffectSentences(Comparison comparison) {
    Statement statement() {
        List<MetricChange> effects = comparison.effects(0);
        if (comparison.axis().isNumeric()) {
            return alongNumbers(effects);
        }
        if (comparison.axis().isAbsenceOfFaults(comparison.values().get(0))) {
            return ofFaults(effects);
        }
        String condition = "With %s in place of %s".formatted(comparison.words(1), comparison.words(0));
        return qualified(condition, 1, change(condition, effects.get(1), ""));
    }

    private Statement alongNumbers(List<MetricChange> effects) {
        int last = effects.size() - 1;
        Dimension axis = comparison.axis();
        String condition = "As %s goes from %s"
                .formatted(
                        axis.noun(),
                        axis.range(
                                comparison.values().get(0), comparison.values().get(last)));
        MetricChange effect = effects.get(last);
        Statement statement = turningPoint(effects)
                .or(() -> curve(effect)
                        .map(form -> Statement.of(
                                "%s, the %s %s %s"
                                        .formatted(condition, quantity(), verb(effect), form.words(axis, effect)),
                                effect)))
                .orElseGet(() -> change(condition, effect, ""));
        return qualified(condition, last, statement);
    }

    private Optional<Curve> curve(MetricChange effect) {
        if (!Comparison.isShown(effect) || comparison.mixedAxis().isPresent()) {
            return Optional.empty();
        }
        return Curve.through(
                comparison.values().stream()
                        .map(comparison.axis().numbers()::get)
                        .toList(),
                levels().map(comparison.factorial()::mean).toList());
    }

    /** The two ends alone would hide a value between them that is clearly above or below both. */
    private Optional<Statement> turningPoint(List<MetricChange> fromFirst) {
        int last = fromFirst.size() - 1;
        List<MetricChange> fromLast = comparison.effects(last);
        return levels().filter(level -> fromFirst.get(level).isClear()
                        && fromLast.get(level).isClear()
                        && fromFirst.get(level).isRise() == fromLast.get(level).isRise())
                .max(bySize())
                .map(level -> {
                    MetricChange effect = fromFirst.get(level);
                    return Statement.of(
                            "The %s %s from %s with %s to %s with %s, and then %s to %s with %s"
                                    .formatted(
                                            quantity(),
                                            verb(effect),
                                            amount(effect.before()),
                                            comparison.words(0),
                                            amount(effect.after()),
                                            comparison.words(level),
                                            effect.isRise() ? "falls" : "rises",
                                            amount(fromLast.get(level).before()),
                                            comparison.words(last)),
                            effect);
                });
    }

    /** Gives the figures of the worst fault, and names the others that hurt. It does not claim that their order is clear. */
    private Statement ofFaults(List<MetricChange> effects) {
        List<Integer> faults = levels().skip(1).sorted(bySize().reversed()).toList();
        List<Integer> clear =
                faults.stream().filter(level -> effects.get(level).isClear()).toList();
        int worst = clear.stream()
                .filter(level ->
                        effects.get(level).isRise() == comparison.metric().lessIsBetter())
                .findFirst()
                .orElse(faults.get(0));
        MetricChange effect = effects.get(worst);
        // If nothing is clear, the faults that come close to the worst one are as suspect as that.
        List<Integer> others = faults.stream()
                .filter(level -> level != worst && effects.get(level).isRise() == effect.isRise())
                .filter(level -> effect.isClear()
                        ? clear.contains(level)
                        : effects.get(level).isOpen() && 2 * effects.get(level).size() >= effect.size())
                .toList();
        String condition = faults.size() > 1 && !effect.exceedsThreshold()
                ? "Under each fault"
                : "Under " + comparison.words(worst);
        String also = "";
        if (others.size() == 1 && comparison.mixedAxis().isEmpty()) {
            also = ", compared with %s under %s"
                    .formatted(amount(effects.get(others.get(0)).after()), comparison.words(others.get(0)));
        } else if (!others.isEmpty()) {
            also = ", and it also %s with %s"
                    .formatted(
                            effect.isClear() ? verb(effect) : "appears to do so",
                            others.size() == 1
                                    ? comparison.words(others.get(0))
                                    : Plural.of(others.size(), "other fault"));
        }
        return qualified("Under " + comparison.words(worst), worst, change(condition, effect, also));
    }

    /** {@code Under partitions, the median stable latency rises 42 times, from 47 to 2,000 ms}, and then the rest. */
    private Statement change(String condition, MetricChange effect, String rest) {
        boolean isMixed = comparison.mixedAxis().isPresent();
        String predicate;
        if (!effect.exceedsThreshold()) {
            predicate = "stays about the same" + (isMixed ? "" : ", at " + amount(effect.after()));
        } else if (!Amounts.hasFactor(effect)) {
            predicate = whole(effect);
        } else {
            predicate = brief(effect) + (isMixed ? " on average" : ", " + Amounts.fromTo(effect));
        }
        return Statement.of("%s, the %s %s%s".formatted(condition, quantity(), predicate, rest), effect);
    }

    /** Adds the axis on which the effect of a level depends. If the mean over that axis would mislead, it is left out. */
    private Statement qualified(String condition, int level, Statement statement) {
        Optional<Comparison.Interaction> found = comparison.interaction(0, level, 1);
        if (found.isEmpty() || !Comparison.isShown(found.get().strongest().effect())) {
            return statement;
        }
        Comparison.Interaction interaction = found.get();
        Comparison.Extreme strong = interaction.strongest();
        Comparison.Extreme weak = interaction.weakest();
        boolean vanishes = interaction.vanishes();
        boolean isMeanShown = statement.effect().filter(Comparison::isShown).isPresent();
        // The second sentence is about only one of several faults, so it names that one, and cannot replace the first.
        boolean hasSeveralFaults =
                comparison.values().size() > 2 && !comparison.axis().isNumeric();
        if (isMeanShown
                && !vanishes
                && strong.effect().isRise() == weak.effect().isRise()) {
            return statement.dependingOn(
                    interaction.axis(),
                    "%s depends on %s: it %s %s, and %s %s."
                            .formatted(
                                    hasSeveralFaults ? condition + ", that" : "That",
                                    interaction.axis().noun(),
                                    brief(strong.effect()),
                                    strong.where(),
                                    brief(weak.effect()),
                                    weak.where()));
        }
        String sentence = "%s, the %s %s %s, but %s %s."
                .formatted(
                        condition,
                        quantity(),
                        whole(strong.effect()),
                        strong.where(),
                        vanishes ? "shows no clear change" : whole(weak.effect()),
                        weak.where());
        return isMeanShown && hasSeveralFaults
                ? statement.dependingOn(interaction.axis(), sentence)
                : Statement.of(sentence, interaction);
    }

    private static String whole(MetricChange effect) {
        return verb(effect) + " " + Amounts.fromTo(effect);
    }

    private static String brief(MetricChange effect) {
        return Amounts.hasFactor(effect) ? verb(effect) + " " + Amounts.factor(effect) : whole(effect);
    }

    private static String verb(MetricChange effect) {
        String verb = effect.isRise() ? "rise" : "fall";
        return effect.isClear() ? verb + "s" : "appears to " + verb;
    }

    private Comparator<Integer> bySize() {
        return comparingDouble(level -> Math.abs(comparison.factorial().size(0, level)));
    }

    private Stream<Integer> levels() {
        return IntStream.range(0, comparison.values().size()).boxed();
    }

    private String quantity() {
        return comparison.metric().quantity();
    }

    private String amount(double value) {
        return Amounts.of(comparison.metric(), value);
    }
}
