package dev.glomers.runner.report.index;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.SafeText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps of one run.
 *
 * @param run its index in the {@link History}
 * @param steps the most important first
 */
public record RunChanges(int run, List<RunStep> steps) {
    private static final int SHOWN = 3;

    /** In the order of the runs. */
    public static List<RunChanges> of(List<RunStep> steps) {
        return CellGroup.by(steps.stream().sorted(RunStep.BY_IMPORTANCE).toList(), RunStep::run).entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(own -> new RunChanges(own.getKey(), own.getValue()))
                .toList();
    }

    /** One step stands for each metric and direction, so that many configurations cannot hide another metric. */
    public List<RunStep> leading() {
        // The metrics of a test that begins or ceases to fail only follow from that.
        List<String> reversed = steps.stream()
                .filter(RunStep::isOfVerdict)
                .map(RunStep::configuration)
                .toList();
        List<RunStep> candidates = steps.stream()
                .filter(step -> step.isOfVerdict() || !reversed.contains(step.configuration()))
                .toList();
        List<RunStep> shown = CellGroup.by(
                        candidates,
                        step -> List.of(step.isWorse(), step.change().map(MetricChange::metric)))
                .values()
                .stream()
                .map(alike -> alike.get(0))
                .limit(SHOWN)
                .toList();
        // One more step takes no more room than its count.
        return candidates.size() == shown.size() + 1 ? candidates : shown;
    }

    public List<RunStep> others() {
        List<RunStep> leading = leading();
        return steps.stream().filter(step -> !leading.contains(step)).toList();
    }

    /** {@code and 30 more changes, with 4 new failures}. */
    public String summaryOfOthers() {
        return summary(others());
    }

    private static String summary(List<RunStep> steps) {
        long failures = steps.stream().filter(RunStep::isNewFailure).count();
        return "and " + Plural.of(steps.size(), "more change")
                + (failures == 0 ? "" : ", with " + Plural.of(failures, "new failure"));
    }

    /** {@code changed: latency 100 ms → 150 ms}; empty if the run has changed no option. */
    public Optional<String> options() {
        List<String> options = steps.stream()
                .flatMap(step -> step.options().stream())
                .distinct()
                .toList();
        return options.isEmpty()
                ? Optional.empty()
                : Optional.of(SafeText.at("changed: " + Enumeration.some(options, 5), 300));
    }

    /** For a terminal: the options, which are the likely cause, at most so many of the leading steps, and the number of the others. */
    public List<String> lines(int maxSteps) {
        List<RunStep> shown = leading().stream().limit(maxSteps).toList();
        List<RunStep> hidden =
                steps.stream().filter(step -> !shown.contains(step)).toList();
        Stream<String> more = hidden.isEmpty() ? Stream.empty() : Stream.of(summary(hidden));
        return Stream.of(options().stream(), shown.stream().map(RunStep::text), more)
                .flatMap(lines -> lines)
                .toList();
    }
}
