package dev.glomers.runner.report.index;

import static java.util.Comparator.comparing;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.SafeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A run since which a configuration passes, fails, or has another level of a metric.
 *
 * @param run its index in the {@link History}
 * @param change empty for a step of the pass rate
 * @param options the parameters that differ from the run before, as in {@code rate 100 → 50}
 */
public record RunStep(
        int run,
        String configuration,
        Optional<MetricChange> change,
        boolean isWorse,
        String words,
        List<String> options) {
    private static final int SHOWN = 3;

    /** What got worse comes first, even if it may be chance. A verdict matters more than any metric. */
    private static final Comparator<RunStep> BY_IMPORTANCE = comparing((RunStep step) -> !step.isWorse())
            .thenComparing(step -> !step.isClear())
            .thenComparing(step -> -step.change().map(MetricChange::size).orElse(2.0));

    /** A line about the steps of a run. */
    public record Remark(String text, boolean isWorse) {}

    private boolean isClear() {
        // A single lost value is proof, however much the counts vary.
        return change.map(it -> it.isClear() || it.metric() == Metric.LOST_COUNT && it.before() == 0)
                .orElse(true);
    }

    private Remark remark() {
        return new Remark(
                SafeText.visible(
                        (isClear() ? "" : "maybe ") + (isWorse ? "worse: " : "better: ") + configuration + words),
                isWorse);
    }

    /** The most important steps of each run, and the options that it has changed, by the index of the run. */
    public static SortedMap<Integer, List<Remark>> remarks(List<RunStep> steps) {
        SortedMap<Integer, List<Remark>> byRun = new TreeMap<>();
        CellGroup.by(steps, RunStep::run).forEach((run, own) -> {
            // One step stands for each metric and direction, so that many configurations cannot hide another metric.
            List<RunStep> shown = CellGroup.by(
                            own.stream().sorted(BY_IMPORTANCE).toList(),
                            step -> List.of(step.isWorse(), step.change().map(MetricChange::metric)))
                    .values()
                    .stream()
                    .map(alike -> alike.get(0))
                    .limit(SHOWN)
                    .toList();
            // One more step takes no more room than its count.
            if (own.size() == shown.size() + 1) {
                shown = own.stream().sorted(BY_IMPORTANCE).toList();
            }
            List<Remark> remarks =
                    new ArrayList<>(shown.stream().map(RunStep::remark).toList());
            if (own.size() > shown.size()) {
                remarks.add(new Remark("and " + Plural.of(own.size() - shown.size(), "more step"), false));
            }
            List<String> options = own.stream()
                    .flatMap(step -> step.options().stream())
                    .distinct()
                    .toList();
            if (!options.isEmpty()) {
                remarks.add(new Remark(SafeText.at("changed: " + Enumeration.some(options, 5), 300), false));
            }
            byRun.put(run, remarks);
        });
        return byRun;
    }

    /** The changes of metrics, by their run, configuration and metric. */
    public static Map<List<?>, MetricChange> byPlace(List<RunStep> steps) {
        Map<List<?>, MetricChange> changes = new LinkedHashMap<>();
        steps.forEach(step -> step.change()
                .ifPresent(change -> changes.put(List.of(step.run(), step.configuration(), change.metric()), change)));
        return changes;
    }
}
