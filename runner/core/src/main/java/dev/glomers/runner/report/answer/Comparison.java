package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The part of a case that a finding compares. Each of its values was measured in each of its settings, so that a failed
 * or excluded configuration cannot pass for an effect.
 *
 * @param values indexes on the compared axis, in its order
 */
record Comparison(CaseSummary summary, Metric metric, List<Integer> values, List<Contest> settings) {
    /** The largest such part with these values. Empty unless two of them share a setting. */
    static Optional<Comparison> of(CaseSummary summary, List<Contest> contests, List<Integer> eligible, Metric metric) {
        Function<Contest, List<Integer>> measured = contest ->
                eligible.stream().filter(value -> contest.at(value).has(metric)).toList();
        return contests.stream()
                .map(measured)
                .distinct()
                .filter(values -> values.size() > 1)
                .map(values -> new Comparison(
                        summary,
                        metric,
                        values,
                        contests.stream()
                                .filter(contest -> measured.apply(contest).containsAll(values))
                                .toList()))
                .max(comparingInt((Comparison it) -> it.values.size() * it.settings.size())
                        .thenComparingInt(it -> it.values.size()));
    }

    Dimension axis() {
        return summary.by();
    }

    int first() {
        return values.get(0);
    }

    int last() {
        return values.get(values.size() - 1);
    }

    /** The name of a value in tables. */
    String name(int value) {
        return axis().labels().get(value);
    }

    double mean(int value, List<Contest> within) {
        return Sample.mean(
                within.stream().map(it -> it.at(value).sample(metric)).toList());
    }

    /** The values from the lowest mean in these settings to the highest. */
    List<Integer> ascending(List<Contest> within) {
        Map<Integer, Double> means = new TreeMap<>();
        values.forEach(value -> means.put(value, mean(value, within)));
        return values.stream()
                .sorted(comparingDouble(value -> means.getOrDefault(value, 0.0)))
                .toList();
    }

    /**
     * The gap in all settings, or in one of them. Faults are compared with their absence, and rivals with the best one, which
     * needs no correction for being picked afterwards (Hsu, 1984). Any two numbers may be compared, but the ends always are.
     */
    Gap gap(int from, int to, List<Contest> within) {
        int pairs = values.size() - 1;
        if (axis().isNumeric()) {
            pairs = from == first() && to == last() ? 1 : pairs * values.size() / 2;
        }
        return Gap.of(metric, within, from, to, pairs * settings.size() / within.size());
    }

    Effect effect(int from, int to) {
        return new Effect(
                gap(from, to, settings),
                settings.stream().map(it -> gap(from, to, List.of(it))).toList());
    }

    /** In each setting, the gaps from the value with the lowest mean to all others. */
    List<Gap> spreads() {
        List<Gap> gaps = new ArrayList<>();
        for (Contest setting : settings) {
            List<Integer> ascending = ascending(List.of(setting));
            ascending.stream().skip(1).forEach(value -> gaps.add(gap(ascending.get(0), value, List.of(setting))));
        }
        return gaps;
    }
}
