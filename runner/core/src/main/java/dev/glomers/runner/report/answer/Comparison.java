package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.Factorial;
import dev.glomers.runner.report.effects.MeanScale;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.effects.Sample;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The part of a case that a finding compares. Each of its values was measured in each of its settings, so that a failed
 * or excluded configuration cannot pass for an effect.
 *
 * @param values the indexes on the compared axis, one for each level of the factorial
 */
public record Comparison(CaseSummary summary, List<Integer> values, List<Contest> settings, Factorial factorial) {
    private static final double FAR_APART = 4;

    /** An effect that differs much along another axis, and the two values of that axis at which it differs most. */
    record Interaction(Dimension axis, Extreme strongest, Extreme weakest) {
        /** Whether the effect has opposite directions. */
        boolean reverses() {
            return isShown(strongest.effect())
                    && isShown(weakest.effect())
                    && strongest.effect().isRise() != weakest.effect().isRise();
        }

        /** Whether the effect is not shown at one end, and is small there beside that at the other. */
        boolean vanishes() {
            return !isShown(weakest.effect())
                    && 2 * weakest.effect().size() < strongest.effect().size();
        }
    }

    /** @param where {@code with 5 nodes}, or {@code for raft} */
    record Extreme(String where, MetricChange effect) {}

    /** The largest such part with these values. Empty unless two of them share a setting. */
    static Optional<Comparison> of(
            CaseSummary summary, List<Contest> contests, List<Integer> eligible, MeanScale scale) {
        Metric metric = scale.metric();
        Map<List<Integer>, List<Contest>> byMeasured = CellGroup.by(
                contests,
                contest -> eligible.stream()
                        .filter(value -> contest.alternatives().get(value).has(metric))
                        .toList());
        Function<List<Integer>, List<Contest>> having = values -> byMeasured.entrySet().stream()
                .filter(alike -> alike.getKey().containsAll(values))
                .flatMap(alike -> alike.getValue().stream())
                .toList();
        return byMeasured.keySet().stream()
                .filter(values -> values.size() > 1)
                .max(comparingInt((List<Integer> values) ->
                                values.size() * having.apply(values).size())
                        .thenComparingInt(List::size))
                .map(values -> {
                    List<Contest> settings = having.apply(values);
                    List<List<Sample>> samples = values.stream()
                            .map(value -> settings.stream()
                                    .map(setting ->
                                            setting.alternatives().get(value).sample(metric))
                                    .toList())
                            .toList();
                    return new Comparison(summary, values, settings, new Factorial(scale, samples));
                });
    }

    /** Whether a sentence states the effect: it is clear, or it would matter and has too few repeats for an interval. */
    static boolean isShown(MetricChange effect) {
        return effect.isClear() || effect.interval().isEmpty() && effect.exceedsThreshold();
    }

    /**
     * The effect of each level against this one. Picking the best level afterwards needs no further correction (Hsu, 1984).
     * Numbers are compared with both ends of their axis.
     */
    List<MetricChange> effects(int from) {
        int others = values.size() - 1;
        return factorial.effects(from, axis().isNumeric() ? 2 * others - 1 : others);
    }

    Metric metric() {
        return factorial.scale().metric();
    }

    Dimension axis() {
        return summary.by();
    }

    /** What can follow "with", for a level. */
    String words(int level) {
        return axis().words(values.get(level));
    }

    /**
     * The axis, if any, over which a mean is the figure of no setting. Its values are different programs, or they are far
     * apart at the level with the largest mean.
     */
    Optional<Dimension> mixedAxis() {
        int largest = IntStream.range(0, values.size())
                .boxed()
                .max(comparingDouble(factorial::mean))
                .orElseThrow();
        return otherAxes().stream()
                .filter(other -> {
                    DoubleSummaryStatistics means = groups(other).values().stream()
                            .mapToDouble(own -> factorial.within(own).mean(largest))
                            .summaryStatistics();
                    return other.isOfPrograms() && !other.isNumeric() || means.getMax() > FAR_APART * means.getMin();
                })
                .findFirst();
    }

    private List<Dimension> otherAxes() {
        return summary.axesBeside(axis()).stream()
                .filter(other -> groups(other).size() > 1)
                .toList();
    }

    /** The indexes of the settings, by their value on another axis. */
    private Map<Integer, List<Integer>> groups(Dimension other) {
        return CellGroup.by(
                IntStream.range(0, settings.size()).boxed().toList(),
                index -> settings.get(index).indexOn(other));
    }

    /** That with the axis that matters most, if the finding looks at so many pairs of levels. */
    Optional<Interaction> interaction(int from, int to, int pairs) {
        List<Dimension> others = otherAxes();
        SortedMap<Double, Dimension> bySpread = new TreeMap<>();
        for (Dimension other : others) {
            factorial
                    .interaction(from, to, List.copyOf(groups(other).values()), pairs * others.size())
                    .ifPresent(spread -> bySpread.putIfAbsent(spread, other));
        }
        return bySpread.values().stream()
                .reduce((smaller, larger) -> larger)
                .map(other -> extremes(from, to, other, pairs));
    }

    private Interaction extremes(int from, int to, Dimension other, int pairs) {
        Map<Integer, Factorial> parts = new TreeMap<>();
        groups(other).forEach((value, own) -> parts.put(value, factorial.within(own)));
        List<Map.Entry<Integer, Factorial>> sorted = new ArrayList<>(parts.entrySet());
        sorted.sort(comparingDouble(part -> part.getValue().size(from, to)));
        List<Extreme> ends = Stream.of(sorted.get(0), sorted.get(sorted.size() - 1))
                .sorted(comparingDouble(part -> -Math.abs(part.getValue().size(from, to))))
                .map(part -> new Extreme(
                        other.where(part.getKey()),
                        part.getValue().effects(from, pairs * parts.size()).get(to)))
                .toList();
        return new Interaction(other, ends.get(0), ends.get(1));
    }
}
