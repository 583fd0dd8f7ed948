package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingDouble;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Contrast;
import dev.glomers.runner.report.effects.MetricChange;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The difference in a metric between two values of the compared axis, in one setting or on average over several.
 *
 * @param from an index on the compared axis, as is {@code to}
 * @param isShown whether a sentence states the gap, with a reservation if it is not clear yet
 */
record Gap(List<Contest> settings, int from, int to, MetricChange change, boolean isShown) {
    /** Orders gaps from the smallest to the largest. */
    static final Comparator<Gap> BY_SIZE = comparingDouble(gap -> gap.change().size());
    /** The same, but the clear gaps come after all others. */
    static final Comparator<Gap> BY_WEIGHT = comparing(Gap::isClear).thenComparing(BY_SIZE);

    /** The {@linkplain MetricChange#size size} of a rise by a quarter. */
    private static final double LARGE = 0.2;

    /** @param differences how many gaps share the rule's error rate with this one */
    static Gap of(Metric metric, List<Contest> settings, int from, int to, int differences) {
        List<Contrast> contrasts = settings.stream()
                .map(setting -> new Contrast(
                        setting.at(from).sample(metric), setting.at(to).sample(metric)))
                .toList();
        MetricChange change = ChangeRule.USUAL.among(differences).judge(metric, contrasts);
        return new Gap(settings, from, to, change, change.isClear() || change.isOpen() && isLikely(change, contrasts));
    }

    /** Whether the interval excludes 0, or the gap is large and the repeats of its two sides do not overlap. */
    private static boolean isLikely(MetricChange change, List<Contrast> settings) {
        double clearance = settings.stream()
                .mapToDouble(it -> change.isRise()
                        ? it.after().min() - it.before().max()
                        : it.before().min() - it.after().max())
                .sum();
        boolean isLarge = change.size() > LARGE || change.metric().unit() == Metric.Unit.FRACTION;
        return isLarge && clearance > 0
                || change.interval()
                        .filter(it -> it.isAboveZero() || it.isBelowZero())
                        .isPresent();
    }

    boolean isClear() {
        return change.isClear();
    }

    boolean isRise() {
        return change.isRise();
    }

    /** Whether the second value is the worse one. */
    boolean isWorse() {
        return isRise() == change.metric().lessIsBetter();
    }

    /** Whether the means differ by enough to matter, be it chance or not. */
    boolean matters() {
        return isClear() || change.isOpen();
    }

    /**
     * Whether the two values are about the same. A claim that all of several gaps are small is wrong only if one of them
     * is misjudged, so it needs no correction for their number (an intersection-union test).
     */
    boolean isNegligible() {
        return change.isAboutTheSame() || !isShown && alone().change().isAboutTheSame();
    }

    /** The same gap, judged as if it were the only one. */
    Gap alone() {
        return of(change.metric(), settings, from, to, 1);
    }

    boolean isDecided() {
        return isClear() || isNegligible();
    }

    /** The configurations of both sides. */
    Stream<Alternative> configurations() {
        return settings.stream().flatMap(setting -> Stream.of(setting.at(from), setting.at(to)));
    }

    /** {@code " with 5 nodes"} or {@code ", on average over 6 settings"}, to end a clause; empty without other axes. */
    String scope() {
        String where = settings.get(0).where();
        return settings.size() > 1
                ? ", on average over " + settings.size() + " settings"
                : where.isEmpty() ? "" : " " + where;
    }

    String verb() {
        return isRise() ? "rises" : "falls";
    }

    /** {@code rises from 47 to 2,000 ms}. */
    String movement() {
        return verb() + " " + Amounts.fromTo(change);
    }

    /** {@code " (42 times)"}; empty if a factor would say nothing. */
    String factor() {
        return Amounts.hasFactor(change) ? " (" + Amounts.factor(change) + ")" : "";
    }

    /** {@code 77 against 147 ms}. */
    String against() {
        return Amounts.pair(change.metric(), change.before(), " against ", change.after());
    }
}
