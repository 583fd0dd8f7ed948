package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingDouble;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Factorial;
import dev.glomers.runner.report.effects.MetricChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Says which of several designs, or of other values that compete, is best in a metric. */
record RankingSentences(Comparison comparison) {
    private static final int MAX_NAMED = 3;

    /** @param isRestricted whether some designs do not compete, because they fail or miss a limit */
    Statement statement(boolean isRestricted) {
        Factorial factorial = comparison.factorial();
        int direction = comparison.metric().lessIsBetter() ? 1 : -1;
        List<Integer> ranked = IntStream.range(0, comparison.values().size())
                .boxed()
                .sorted(comparingDouble(level -> direction * factorial.mean(level)))
                .toList();
        int best = ranked.get(0);
        List<Integer> rivals = ranked.subList(1, ranked.size());
        String scope = isRestricted ? "Of those that pass, " : "";
        for (int rival : rivals) {
            Optional<Comparison.Interaction> reversal =
                    comparison.interaction(best, rival, rivals.size()).filter(Comparison.Interaction::reverses);
            if (reversal.isPresent()) {
                return reversal(best, rival, reversal.get());
            }
        }
        List<MetricChange> effects = comparison.effects(best);
        int worst = rivals.get(rivals.size() - 1);
        boolean isWorstClear = effects.get(worst).isClear();
        List<Integer> leaders = ranked.stream()
                .takeWhile(level -> isWorstClear
                        ? !effects.get(level).isClear()
                        : !effects.get(level).exceedsThreshold())
                .toList();
        // The best design stands against the next one. If some are level with it, they stand together against the worst
        // one.
        int rival = leaders.size() == 1 ? rivals.get(0) : worst;
        Statement lead = lead(scope, leaders, rival, effects.get(rival));
        return comparison
                .interaction(best, rival, rivals.size())
                .map(interaction -> qualified(lead, best, rival, interaction))
                .orElse(lead);
    }

    /** Of two designs, one is not called the better one if it is so only in some settings. */
    private Statement qualified(Statement lead, int best, int rival, Comparison.Interaction interaction) {
        Comparison.Extreme strong = interaction.strongest();
        Comparison.Extreme weak = interaction.weakest();
        if (comparison.values().size() == 2 && strong.effect().isClear() && isWin(strong) && interaction.vanishes()) {
            return Statement.of(
                    "In the %s, %s beats %s %s (%s), but not clearly %s."
                            .formatted(
                                    comparison.metric().quantity(),
                                    name(best),
                                    name(rival),
                                    strong.where(),
                                    gap(strong),
                                    weak.where()),
                    interaction);
        }
        return lead.dependingOn(
                interaction.axis(),
                "The gap between %s and %s depends on %s: it is %s %s, and %s %s."
                        .formatted(
                                name(best),
                                name(rival),
                                interaction.axis().noun(),
                                size(strong),
                                strong.where(),
                                size(weak),
                                weak.where()));
    }

    /** Whether the design from which the effect is measured is the better one. */
    private boolean isWin(Comparison.Extreme extreme) {
        return extreme.effect().isRise() == comparison.metric().lessIsBetter();
    }

    private Statement lead(String scope, List<Integer> leaders, int rival, MetricChange effect) {
        Metric metric = comparison.metric();
        String names = scope + Enumeration.some(leaders.stream().map(this::name).toList(), MAX_NAMED);
        if (leaders.contains(rival)) {
            return Statement.of(names + " have about the same " + metric.quantity(), effect);
        }
        boolean isAlone = leaders.size() == 1;
        String verb = isAlone
                ? effect.isClear() ? "has" : "appears to have"
                : effect.isClear() ? "tie for" : "appear to tie for";
        String claim = names + " " + verb + " " + superlative();
        String other = isAlone && comparison.values().size() > 2 ? "the next best (" + name(rival) + ")" : name(rival);
        // A mean over settings is the figure of none of them, so several settings get only the factor.
        if (comparison.settings().size() > 1 && Amounts.hasFactor(effect)) {
            String form = metric.isPlural() ? "%s, and %s has %s as many" : "%s, and that of %s is %s as high";
            return Statement.of(form.formatted(claim, other, Amounts.times(effect.ratio())), effect);
        }
        return Statement.of(
                "%s: %s, against %s for %s"
                        .formatted(
                                claim, Amounts.of(metric, effect.before()), Amounts.of(metric, effect.after()), other),
                effect);
    }

    private static String size(Comparison.Extreme extreme) {
        return Amounts.hasFactor(extreme.effect())
                ? Amounts.times(extreme.effect().ratio())
                : gap(extreme);
    }

    private Statement reversal(int best, int rival, Comparison.Interaction interaction) {
        Comparison.Extreme strong = interaction.strongest();
        boolean bestWins = isWin(strong);
        String verb = strong.effect().isClear() ? "beats" : "appears to beat";
        String sentence = "In the %s, %s %s %s %s, but loses to it %s."
                .formatted(
                        comparison.metric().quantity(),
                        name(bestWins ? best : rival),
                        verb,
                        name(bestWins ? rival : best),
                        strong.where(),
                        interaction.weakest().where());
        return Statement.of(sentence, interaction);
    }

    /** {@code 2.1 against 12}. */
    private static String gap(Comparison.Extreme extreme) {
        MetricChange effect = extreme.effect();
        return Amounts.of(effect.metric(), effect.before()) + " against " + Amounts.of(effect.metric(), effect.after());
    }

    private String superlative() {
        Metric metric = comparison.metric();
        if (metric.isPlural()) {
            return (metric.lessIsBetter() ? "the fewest " : "the most ") + metric.words();
        }
        return (metric.lessIsBetter() ? "the lowest " : "the highest ") + metric.words();
    }

    private String name(int level) {
        return comparison.axis().labels().get(comparison.values().get(level));
    }
}
