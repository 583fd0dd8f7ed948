package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.partitioningBy;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.Dimension;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says which of several designs, or of other values that compete, is best in a metric.
 *
 * @param scope begins the sentence if some designs do not compete; otherwise it is empty
 * @param standings one for each setting
 */
record RankingSentences(Comparison comparison, String scope, List<Standing> standings) {
    private static final int MAX_NAMED = 4;

    /** The size of a gap between figures of which one is twice the other. */
    private static final double TWOFOLD = 0.5;

    /** Two settings, in each of which the leader beats that of the other one. */
    private record Reversal(Gap one, Gap other) {
        Gap weaker() {
            return Collections.min(List.of(one, other), Gap.BY_WEIGHT);
        }

        long sidesThatAreClearAlone() {
            return Stream.of(one, other).filter(gap -> gap.alone().isClear()).count();
        }

        /** How far the axes that both settings share are from their first values, such as the absence of faults. */
        int distanceFromBaseline() {
            Contest setting = one.settings().get(0);
            return setting.setting().keySet().stream()
                    .filter(axis -> !axes().contains(axis))
                    .mapToInt(setting::indexOn)
                    .sum();
        }

        List<Dimension> axes() {
            return one.settings().get(0).axesThatDiffer(other.settings().get(0));
        }
    }

    /** @param isRestricted whether some designs do not compete, because they fail or miss a limit */
    static Statement of(Comparison comparison, boolean isRestricted) {
        List<Standing> standings = comparison.settings().stream()
                .map(setting -> Standing.of(comparison, List.of(setting)))
                .toList();
        return new RankingSentences(comparison, isRestricted ? "Of those that pass, " : "", standings).statement();
    }

    private Statement statement() {
        return reversal()
                .map(this::statement)
                .orElseGet(() -> ofAllSettings(Standing.of(comparison, comparison.settings())))
                .needing(standings.stream().flatMap(it -> it.leads().stream()).toList())
                .with(map());
    }

    private Optional<AnswerTable> map() {
        if (standings.stream().map(Standing::contenders).distinct().count() == 1) {
            return Optional.empty();
        }
        return Optional.of(SettingMap.of(
                superlative(),
                comparison.settings(),
                standings.stream().map(Standing::text).toList(),
                "the lead may be chance"));
    }

    /** The clearest one. Settings that differ in few axes show best on what the winner depends. */
    private Optional<Reversal> reversal() {
        List<Reversal> reversals = new ArrayList<>();
        for (int i = 0; i < standings.size(); i++) {
            Standing one = standings.get(i);
            for (Standing other : standings.subList(i + 1, standings.size())) {
                one.leadOver(other.leader())
                        .flatMap(lead -> other.leadOver(one.leader()).map(back -> new Reversal(lead, back)))
                        .ifPresent(reversals::add);
            }
        }
        return reversals.stream()
                .max(comparing((Reversal it) -> it.weaker().isClear())
                        .thenComparingInt(it -> -it.axes().size())
                        .thenComparingLong(Reversal::sidesThatAreClearAlone)
                        .thenComparingInt(it -> -it.distanceFromBaseline())
                        .thenComparing(Reversal::weaker, Gap.BY_SIZE));
    }

    private Statement statement(Reversal reversal) {
        Gap one = reversal.one();
        Gap other = reversal.other();
        String clause = "the winner %s with %s: %s has the %s%s (%s for %s), and %s%s (%s)."
                .formatted(
                        reversal.weaker().isClear() ? "changes" : "may change",
                        Enumeration.and(
                                reversal.axes().stream().map(Dimension::noun).toList()),
                        name(one.from()),
                        superlative(),
                        one.scope(),
                        one.against(),
                        name(one.to()),
                        name(other.from()),
                        other.scope(),
                        other.against());
        return Statement.of(Amounts.capitalized(scope + clause), List.of(one, other))
                .colouredBy(reversal.axes().get(0));
    }

    private Statement ofAllSettings(Standing overall) {
        List<Effect> effects = overall.leads().stream()
                .map(lead -> comparison.effect(lead.from(), lead.to()))
                .toList();
        List<Effect> level =
                effects.stream().filter(it -> it.stated().isEmpty()).toList();
        if (effects.stream().allMatch(it -> it.shape() == Effect.Shape.GENERAL)) {
            return winner(effects);
        }
        // A small and doubtful lead in one setting is less of an answer than who loses in general.
        boolean hasLoser = effects.stream().anyMatch(it -> it.shape() == Effect.Shape.GENERAL);
        Optional<Effect> partial = effects.stream()
                .dropWhile(level::contains)
                .findFirst()
                .filter(it -> it.shape() != Effect.Shape.GENERAL)
                .filter(it -> !hasLoser
                        || it.stated().get(0).isClear()
                        || it.stated().get(0).change().size() > TWOFOLD);
        if (partial.isPresent()) {
            return partly(partial.get());
        }
        return level.size() == effects.size() ? nobody() : several(overall.leader(), effects);
    }

    private Statement winner(List<Effect> effects) {
        Gap lead = effects.get(0).overall();
        boolean isEverywhere = standings.size() > 1
                && standings.stream().allMatch(it -> it.contenders().equals(List.of(lead.from())));
        String where = isEverywhere ? " " + Contest.inAll(standings.size()) + ": on average " : lead.scope() + ": ";
        String sentence = "%s%s has the %s%s%s, against %s for %s%s%s."
                .formatted(
                        scope,
                        name(lead.from()),
                        superlative(),
                        where,
                        amount(lead.change().before()),
                        amount(lead.change().after()),
                        effects.size() > 1 ? "the runner-up, " : "",
                        name(lead.to()),
                        lead.factor());
        Statement statement =
                Statement.of(sentence, effects.stream().map(Effect::overall).toList());
        return Dependence.of(comparison, effects.get(0)).addTo(statement, "", Gap::against);
    }

    /** One design is not called the best if it is ahead only in some settings. */
    private Statement partly(Effect effect) {
        List<Gap> leads = effect.stated().stream()
                .map(gap -> gap.isWorse() ? gap : comparison.gap(gap.to(), gap.from(), gap.settings()))
                .toList();
        Gap lead = leads.get(0);
        String rest = leads.size() > 1
                ? ", but loses to it%s.".formatted(leads.get(1).scope())
                : ". The two %s %s."
                        .formatted(
                                effect.calm().stream().allMatch(Gap::isNegligible)
                                        ? "are about the same"
                                        : "show no clear difference",
                                effect.whereCalm());
        return Statement.of(clauseOf(lead) + rest, leads).needing(effect.needed());
    }

    private String clauseOf(Gap lead) {
        return "%s%s has %s than %s%s (%s)"
                .formatted(scope, name(lead.from()), comparative(), name(lead.to()), lead.scope(), lead.against());
    }

    /** The leader and the rivals that it does not beat in general, against the first one that it does. */
    private Statement several(int leader, List<Effect> effects) {
        Map<Boolean, List<Effect>> areBeaten =
                effects.stream().collect(partitioningBy(it -> it.shape() == Effect.Shape.GENERAL));
        List<Effect> close = areBeaten.getOrDefault(false, List.of());
        Gap lead = areBeaten.getOrDefault(true, List.of()).get(0).overall();
        List<Integer> unbeaten = close.stream().map(it -> it.overall().to()).toList();
        if (!close.equals(effects.subList(0, close.size()))) {
            return aheadOfOne(lead, unbeaten);
        }
        List<String> leaders = Stream.concat(Stream.of(leader), unbeaten.stream())
                .map(this::nameWithMean)
                .toList();
        boolean areSame = close.stream().allMatch(it -> it.shape() == Effect.Shape.NONE);
        String sentence = "%s%s %s the %s, against %s for %s%s."
                .formatted(
                        scope,
                        Enumeration.some(leaders, MAX_NAMED),
                        areSame ? "tie for" : "have",
                        superlative(),
                        amount(lead.change().after()),
                        name(lead.to()),
                        lead.scope());
        Statement statement = Statement.of(sentence, List.of(lead));
        return areSame ? statement : statement.adding("Their order is not clear.");
    }

    /** An unbeaten rival has a worse mean than a beaten one, so the unbeaten ones cannot be called the best. */
    private Statement aheadOfOne(Gap lead, List<Integer> unbeaten) {
        String rivals =
                Enumeration.some(unbeaten.stream().map(this::nameWithMean).toList(), MAX_NAMED);
        return Statement.of(clauseOf(lead) + ".", List.of(lead))
                .adding("A general lead over " + rivals + " is not clear.");
    }

    private Statement nobody() {
        List<Gap> spreads = comparison.spreads();
        Gap widest = Collections.max(spreads, Gap.BY_SIZE);
        Optional<Gap> shown = spreads.stream().filter(Gap::isShown).max(Gap.BY_WEIGHT);
        if (shown.isPresent()) {
            return partly(comparison.effect(shown.get().from(), shown.get().to()));
        }
        String names = scope
                + Enumeration.some(comparison.values().stream().map(this::name).toList(), MAX_NAMED);
        String quantity = comparison.metric().quantity();
        String sentence = spreads.stream().allMatch(Gap::isNegligible)
                ? "%s have about the same %s%s.".formatted(names, quantity, Flatness.inAll(spreads))
                : "%s show no clear difference in the %s. The widest gap is %s for %s against %s for %s%s."
                        .formatted(
                                names,
                                quantity,
                                amount(widest.change().before()),
                                name(widest.from()),
                                amount(widest.change().after()),
                                name(widest.to()),
                                widest.scope());
        return Statement.plain(sentence).needing(spreads);
    }

    private String superlative() {
        return Amounts.best(comparison.metric());
    }

    private String comparative() {
        Metric metric = comparison.metric();
        if (metric.isPlural()) {
            return (metric.lessIsBetter() ? "fewer " : "more ") + metric.words();
        }
        return (metric.lessIsBetter() ? "a lower " : "a higher ") + metric.words();
    }

    private String amount(double mean) {
        return Amounts.of(comparison.metric(), mean);
    }

    private String nameWithMean(int value) {
        return name(value) + " (" + amount(comparison.mean(value, comparison.settings())) + ")";
    }

    private String name(int value) {
        return comparison.name(value);
    }
}
