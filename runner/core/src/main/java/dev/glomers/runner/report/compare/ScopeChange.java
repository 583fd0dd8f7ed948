package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.MetricChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One metric over the settings of a scope, and in each of them, since the mean can hide a regression in one.
 *
 * @param overall empty if the scope has several settings, and none has values that can be compared
 */
record ScopeChange(Scope scope, Optional<JudgedMetric> overall, List<JudgedMetric> settings) {
    private record Unjudged(Scope scope, List<Delta> deltas) {
        /** The settings that count in the mean. One that has lost repeats must not leave the others without an interval. */
        List<Delta> averaged() {
            List<Delta> measured = deltas.stream().filter(Delta::isMeasured).toList();
            List<Delta> repeated = measured.stream()
                    .filter(it -> it.samples().repeats() >= ChangeRule.FEWEST_REPEATS)
                    .toList();
            return repeated.isEmpty() ? measured : repeated;
        }

        boolean differs() {
            return deltas.stream().anyMatch(Delta::differs);
        }

        /** The only setting of a scope counts as its mean. */
        long differingSettings() {
            return scope.hasSeveralSettings()
                    ? deltas.stream().filter(Delta::differs).count()
                    : 0;
        }
    }

    /** The few means of the scopes share one half of the error rate, and the many single settings share the other. */
    static List<ScopeChange> of(
            List<CellComparison> cells, List<Metric> metrics, Comparability runs, Criteria criteria) {
        List<Unjudged> all = new ArrayList<>();
        for (Scope scope : Scope.of(cells)) {
            for (Metric metric : metrics) {
                Stream<Delta> deltas = scope.cells().stream().flatMap(cell -> Delta.of(cell, metric, runs).stream());
                all.add(new Unjudged(scope, deltas.toList()));
            }
        }
        long means = all.stream().filter(Unjudged::differs).count();
        long settings = all.stream().mapToLong(Unjudged::differingSettings).sum();
        ChangeRule ofScopes = criteria.among(settings == 0 ? means : 2 * means);
        ChangeRule ofSettings = criteria.among(2 * settings);
        return all.stream().map(it -> judge(it, ofScopes, ofSettings, criteria)).toList();
    }

    private static ScopeChange judge(Unjudged metric, ChangeRule ofScopes, ChangeRule ofSettings, Criteria criteria) {
        Scope scope = metric.scope();
        ChangeRule rule = scope.hasSeveralSettings() ? ofSettings : ofScopes;
        List<JudgedMetric> settings = metric.deltas().stream()
                .map(delta -> JudgedMetric.of(delta.cell().cell(), List.of(delta), rule, criteria))
                .toList();
        if (!scope.hasSeveralSettings()) {
            return new ScopeChange(scope, settings.stream().findFirst(), settings);
        }
        List<Delta> measured = metric.averaged();
        Optional<JudgedMetric> overall = measured.isEmpty()
                ? Optional.empty()
                : Optional.of(JudgedMetric.of(scope.label(), measured, ofScopes, criteria));
        return new ScopeChange(scope, overall, settings);
    }

    /** What the conclusion counts: the mean, and the settings that show something else. */
    Stream<JudgedMetric> findings() {
        return overall.stream()
                .flatMap(mean ->
                        Stream.concat(Stream.of(mean), settings.stream().filter(it -> standsOut(it, mean))));
    }

    private static boolean standsOut(JudgedMetric setting, JudgedMetric mean) {
        if (setting.change().isClear()) {
            return setting.change().outcome() != mean.change().outcome();
        }
        if (setting.seemsWorse()) {
            return !mean.seemsWorse() && mean.change().outcome() != MetricChange.Outcome.WORSE;
        }
        return setting.judgement() == Judgement.UNDECIDED
                && setting.change().exceedsThreshold()
                && mean.change().isAboutTheSame();
    }
}
