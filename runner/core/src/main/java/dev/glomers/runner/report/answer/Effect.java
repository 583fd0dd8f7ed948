package dev.glomers.runner.report.answer;

import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.text.Plural;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What going from one value of the compared axis to another does, on average and in each setting.
 *
 * @param bySetting in the order of the settings
 */
record Effect(Gap overall, List<Gap> bySetting) {
    enum Shape {
        /** The metric rises in one setting, and falls in another. */
        REVERSES,
        /** It changes in most settings, so that their mean stands for them. */
        GENERAL,
        /** It changes in some settings. */
        LOCAL,
        /** It stays about the same in each setting. */
        NONE,
        UNCLEAR
    }

    Shape shape() {
        if (strongest(true).isPresent() && strongest(false).isPresent()) {
            return Shape.REVERSES;
        }
        long agreeing = bySetting.stream()
                .filter(gap -> gap.matters() && gap.isRise() == overall.isRise())
                .count();
        long shown = bySetting.stream().filter(Gap::isShown).count();
        boolean isInMost = 2 * agreeing > bySetting.size();
        // A clear change in one setting says more than a doubtful mean.
        boolean hasSupport = overall.isShown()
                || overall.matters() && shown > 0 && bySetting.stream().noneMatch(Gap::isClear);
        if (isInMost && hasSupport || shown == bySetting.size() || shown == 0 && overall.isShown()) {
            return Shape.GENERAL;
        }
        if (shown > 0) {
            return Shape.LOCAL;
        }
        return bySetting.stream().allMatch(Gap::isNegligible) ? Shape.NONE : Shape.UNCLEAR;
    }

    /** The setting that shows a rise, or a fall, best. */
    private Optional<Gap> strongest(boolean isRise) {
        return bySetting.stream()
                .filter(gap -> gap.isShown() && gap.isRise() == isRise)
                .max(Gap.BY_WEIGHT);
    }

    /** The gaps whose figures a sentence on this effect gives. The main one comes first. */
    List<Gap> stated() {
        return switch (shape()) {
            case GENERAL -> List.of(overall);
            case REVERSES, LOCAL ->
                Stream.of(strongest(true), strongest(false))
                        .flatMap(Optional::stream)
                        .sorted(Gap.BY_WEIGHT.reversed())
                        .toList();
            case NONE, UNCLEAR -> List.of();
        };
    }

    /** The gaps on which the shape depends. A general effect needs only the settings that seem to contradict it. */
    List<Gap> needed() {
        if (shape() != Shape.GENERAL) {
            return shape() == Shape.REVERSES ? stated() : bySetting;
        }
        Stream<Gap> contrary = bySetting.stream().filter(gap -> gap.matters() && gap.isRise() != overall.isRise());
        return Stream.concat(Stream.of(overall), contrary).toList();
    }

    /** What follows the metric in a sentence: {@code rises from 47 to 2,000 ms (42 times)}. */
    String predicate() {
        List<Gap> stated = stated();
        return switch (shape()) {
            case GENERAL -> overall.movement() + overall.factor() + overall.scope();
            case REVERSES ->
                stated.stream().map(gap -> gap.movement() + gap.scope()).collect(joining(", but "));
            case LOCAL -> {
                Gap main = stated.get(0);
                List<Gap> calm = calm();
                int more = bySetting.size() - calm.size() - 1;
                yield "%s%s%s, but %s %s"
                        .formatted(
                                main.movement(),
                                main.scope(),
                                more == 0 ? "" : " and also " + main.verb() + " in " + Plural.of(more, "other setting"),
                                calm.stream().allMatch(Gap::isNegligible)
                                        ? "stays about the same"
                                        : "shows no clear change",
                                whereCalm());
            }
            case NONE -> Flatness.same(bySetting);
            case UNCLEAR -> Flatness.unclear(bySetting);
        };
    }

    /** The settings that show no change. */
    List<Gap> calm() {
        return bySetting.stream().filter(gap -> !gap.isShown()).toList();
    }

    String whereCalm() {
        return Contest.whereRest(
                calm().stream().map(gap -> gap.settings().get(0)).toList(), overall.settings());
    }

    /** @param condition {@code Under partition} */
    Statement statement(String condition) {
        String sentence =
                "%s, the %s %s.".formatted(condition, overall.change().metric().quantity(), predicate());
        return Statement.of(sentence, stated()).needing(needed());
    }
}
