package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;

import dev.glomers.bench.check.evidence.VerdictBasis.FaultCount;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Says what each fault does to a metric, against the absence of faults. */
record FaultSentences(Comparison comparison) {
    Statement statement() {
        List<Integer> faults =
                comparison.values().subList(1, comparison.values().size());
        List<Integer> idle = faults.stream().filter(this::metNothing).toList();
        List<Effect> effects = faults.stream()
                .filter(fault -> !idle.contains(fault))
                .map(fault -> comparison.effect(comparison.first(), fault))
                .sorted(comparing(Effect::overall, Gap.BY_SIZE.reversed()))
                .toList();
        if (idle.isEmpty()) {
            return statement(effects);
        }
        String untested = "No message was affected by %s, so the tests do not show %s effect on the %s."
                .formatted(
                        Enumeration.or(idle.stream().map(comparison::name).toList()),
                        idle.size() == 1 ? "its" : "their",
                        comparison.metric().quantity());
        return effects.isEmpty()
                ? Statement.plain(untested)
                : statement(effects).adding(untested);
    }

    /** Whether the fault has affected no message in any test, as when the nodes never talk to each other. */
    private boolean metNothing(int fault) {
        return comparison.settings().stream()
                .flatMap(setting -> setting.at(fault).cells().stream())
                .map(CellRecord::basis)
                .allMatch(basis -> basis != null
                        && !basis.faults().isEmpty()
                        && basis.faults().stream().allMatch(FaultCount::metNothing));
    }

    private Statement statement(List<Effect> effects) {
        List<Effect> leading = leading(effects);
        if (leading.isEmpty()) {
            return withoutEffects(effects);
        }
        Statement statement =
                leading.size() == 1 ? leading.get(0).statement(Amounts.capitalized(under(leading))) : together(leading);
        statement = withDependence(statement, leading);
        List<Effect> rest = effects.stream().filter(it -> !leading.contains(it)).toList();
        for (List<Effect> alike :
                CellGroup.by(rest, FaultSentences::kindAmongFurther).values()) {
            statement = statement.adding(further(alike));
        }
        for (Effect effect : effects) {
            statement = statement.needing(effect.needed());
        }
        return statement;
    }

    /** The faults of the first sentence: those that are like the clearest and most harmful one. */
    private static List<Effect> leading(List<Effect> effects) {
        return effects.stream()
                .filter(effect -> !effect.stated().isEmpty())
                .min(comparing((Effect it) -> !isClear(it))
                        .thenComparing(Effect::shape)
                        .thenComparing(it -> !it.overall().isWorse()))
                .map(first -> CellGroup.by(effects, FaultSentences::kind).get(kind(first)))
                .orElse(List.of());
    }

    private static boolean isClear(Effect effect) {
        return effect.stated().stream().allMatch(Gap::isClear);
    }

    /** Faults of one kind share a sentence. */
    private static List<?> kind(Effect effect) {
        return switch (effect.shape()) {
            case GENERAL -> List.of(effect.overall().isRise(), isClear(effect));
            case REVERSES, LOCAL -> List.of(effect.overall().to());
            case NONE, UNCLEAR -> List.of(effect.shape());
        };
    }

    /** Doubtful changes in single settings share a sentence too, or their reservations would fill the finding. */
    private static List<?> kindAmongFurther(Effect effect) {
        return effect.shape() == Effect.Shape.LOCAL && !isClear(effect)
                ? List.of(effect.shape(), effect.stated().get(0).isRise())
                : kind(effect);
    }

    private Statement together(List<Effect> general) {
        Gap first = general.get(0).overall();
        String sentence = "The %s %s from %s without faults to %s%s."
                .formatted(
                        comparison.metric().quantity(),
                        first.verb(),
                        Amounts.of(comparison.metric(), first.change().before()),
                        figures(general, first.factor()),
                        first.scope());
        return Statement.of(sentence, general.stream().map(Effect::overall).toList());
    }

    /** {@code 2,000 ms under partition (42 times) and 300 ms under loss}. */
    private String figures(List<Effect> general, String factorOfFirst) {
        return Enumeration.and(general.stream()
                .map(it -> Amounts.of(comparison.metric(), it.overall().change().after()) + " " + under(List.of(it))
                        + (it.equals(general.get(0)) ? factorOfFirst : ""))
                .toList());
    }

    private String further(List<Effect> alike) {
        Effect first = alike.get(0);
        return switch (first.shape()) {
            case GENERAL ->
                "%s %s to %s%s."
                        .formatted(
                                first.bySetting().size() > 1 ? "On average, the figure" : "The figure",
                                first.overall().verb(),
                                figures(alike, ""),
                                isClear(first) ? "" : ", but that may be chance");
            case REVERSES, LOCAL ->
                "%s, the figure %s.%s"
                        .formatted(
                                Amounts.capitalized(under(alike)),
                                alike.size() == 1 ? first.predicate() : inSomeSettings(alike),
                                Statement.reservation(alike.stream()
                                        .flatMap(it -> it.stated().stream())
                                        .toList()));
            case NONE -> "There is hardly any change " + under(alike) + ".";
            case UNCLEAR -> "The repeats show no clear change " + under(alike) + ".";
        };
    }

    /** {@code falls in some settings. Under slow, it falls from 100 % to 54 % with 3 nodes}, which is the largest change. */
    private String inSomeSettings(List<Effect> local) {
        Effect largest = Collections.max(local, comparing(it -> it.stated().get(0), Gap.BY_SIZE));
        Gap gap = largest.stated().get(0);
        return "%s in some settings. %s, it %s%s"
                .formatted(gap.verb(), Amounts.capitalized(under(List.of(largest))), gap.movement(), gap.scope());
    }

    private Statement withoutEffects(List<Effect> effects) {
        List<Gap> gaps = effects.stream().flatMap(it -> it.bySetting().stream()).toList();
        boolean isSame = effects.stream().allMatch(it -> it.shape() == Effect.Shape.NONE);
        String culprit = isSame || effects.size() == 1
                ? ""
                : " "
                        + comparison
                                .axis()
                                .where(Collections.max(gaps, Gap.BY_SIZE).to());
        return Statement.plain("%s, the %s %s%s."
                        .formatted(
                                Amounts.capitalized(under(effects)),
                                comparison.metric().quantity(),
                                isSame ? Flatness.same(gaps) : Flatness.unclear(gaps),
                                culprit))
                .needing(gaps);
    }

    /** That of the largest effect, and the faults whose effects depend on the other axes in the same way. */
    private Statement withDependence(Statement statement, List<Effect> leading) {
        if (leading.get(0).shape() != Effect.Shape.GENERAL) {
            return statement;
        }
        Dependence main = Dependence.of(comparison, leading.get(0));
        Statement result =
                main.addTo(statement, comparison.values().size() > 2 ? " " + under(leading.subList(0, 1)) : "");
        Map<String, List<Effect>> others = CellGroup.by(
                leading.subList(1, leading.size()),
                it -> Dependence.of(comparison, it).predicate());
        others.remove("");
        for (Map.Entry<String, List<Effect>> alike : others.entrySet()) {
            result = result.adding(
                    alike.getKey().equals(main.predicate())
                            ? "The same pattern holds " + under(alike.getValue()) + "."
                            : "The effect " + under(alike.getValue()) + " " + alike.getKey() + ".");
        }
        return result;
    }

    private String under(List<Effect> faults) {
        return "under "
                + Enumeration.and(faults.stream()
                        .map(it -> it.overall().to())
                        .sorted()
                        .map(comparison::name)
                        .toList());
    }
}
