package dev.glomers.runner.report.index;

import static java.util.Comparator.comparing;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.SafeText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A run since which a configuration passes, fails, or has another level of a metric.
 *
 * @param run its index in the {@link History}
 * @param change empty for a step of the pass rate
 * @param options the parameters that differ from the run before, as in {@code latency 100 ms → 150 ms}
 */
public record RunStep(
        int run,
        String configuration,
        Optional<MetricChange> change,
        boolean isWorse,
        String words,
        List<String> options) {
    /** A verdict matters more than any metric. What got worse comes first, even if it may be chance. */
    static final Comparator<RunStep> BY_IMPORTANCE = comparing((RunStep step) -> !step.isOfVerdict())
            .thenComparing(step -> !step.isWorse())
            .thenComparing(step -> !step.isClear())
            .thenComparing(step -> -step.change().map(MetricChange::size).orElse(0.0));

    boolean isOfVerdict() {
        return change.isEmpty();
    }

    boolean isNewFailure() {
        return isOfVerdict() && isWorse;
    }

    private boolean isClear() {
        // A single lost value is proof, however much the counts vary.
        return change.map(it -> it.isClear() || it.metric() == Metric.LOST_COUNT && it.before() == 0)
                .orElse(true);
    }

    public String text() {
        return SafeText.visible(
                (isClear() ? "" : "maybe ") + (isWorse ? "worse: " : "better: ") + configuration + words);
    }

    /** The changes of metrics, by their run, configuration and metric. */
    public static Map<List<?>, MetricChange> byPlace(List<RunStep> steps) {
        Map<List<?>, MetricChange> changes = new LinkedHashMap<>();
        steps.forEach(step -> step.change()
                .ifPresent(change -> changes.put(List.of(step.run(), step.configuration(), change.metric()), change)));
        return changes;
    }
}
