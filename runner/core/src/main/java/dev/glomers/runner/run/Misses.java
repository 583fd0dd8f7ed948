package dev.glomers.runner.run;

import dev.glomers.bench.explain.Cost;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellRecord.ExpectationResult;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.experiment.Expectation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Says which expectations a test has missed. It needs only what the record of a test has, so it also serves known results.
 *
 * @param results one for each expectation
 * @param metrics are only asked for if there is a limit
 */
record Misses(
        List<Expectation> expectations,
        List<ExpectationResult> results,
        CellStatus status,
        Supplier<Map<String, Double>> metrics) {
    /** The missed expectations that have a value, and that the result's own explanations do not cover. */
    List<Expectation> measured() {
        return missed().stream()
                .filter(each -> !(each instanceof Expectation.Unjudged) && !lacksValue(each) && !isExplained(each))
                .toList();
    }

    private List<Expectation> missed() {
        return IntStream.range(0, results.size())
                .filter(index -> !results.get(index).met())
                .mapToObj(expectations::get)
                .toList();
    }

    private boolean lacksValue(Expectation expectation) {
        return expectation instanceof Expectation.Figure && !metrics.get().containsKey(expectation.metric());
    }

    private boolean isExplained(Expectation expectation) {
        return expectation instanceof Expectation.Verdict verdict
                && status != CellStatus.VALID
                && status != verdict.expected();
    }

    /** @param costs those that explain a missed limit of a valid test follow the misses */
    List<String> sentences(Function<Expectation, Optional<LoadEffect>> effectOfLoad, List<Cost> costs) {
        List<String> sentences = new ArrayList<>();
        for (Expectation expectation : measured()) {
            ExpectationResult checked = results.get(expectations.indexOf(expectation));
            sentences.add(checked.metric() + " is " + checked.found() + ", expected " + checked.expected()
                    + effectOfLoad.apply(expectation).map(LoadEffect::describe).orElse("") + ".");
        }
        Map<String, List<String>> missing = new LinkedHashMap<>();
        for (Expectation expectation : expectations) {
            if (expectation instanceof Expectation.Figure limit && lacksValue(limit)) {
                missing.computeIfAbsent(status.whyIsMissing(limit.of()), why -> new ArrayList<>())
                        .add(limit.metric());
            }
        }
        missing.forEach((why, names) ->
                sentences.add((names.size() == 1 ? "There is no value for " : "There are no values for ")
                        + Enumeration.and(names) + " because " + why + "."));
        // Beside a failure, it no longer matters that a limit is not judged.
        if (missed().size() == 1 && missed().get(0) instanceof Expectation.Unjudged unjudged) {
            sentences.add(unjudged.why());
        }
        costs.stream()
                .filter(cost -> status == CellStatus.VALID && missed().stream().anyMatch(each -> explains(cost, each)))
                .forEach(cost -> sentences.add(cost.text()));
        return sentences;
    }

    private static boolean explains(Cost cost, Expectation missed) {
        if (!(missed instanceof Expectation.Figure figure)) {
            return false;
        }
        boolean isOfLatency =
                EnumSet.range(Metric.STABLE_P50, Metric.STABLE_OVER_CUT).contains(figure.of())
                        || figure.of().isPropagationTime();
        boolean isMaximum = figure.of() == Metric.STABLE_MAX || figure.of() == Metric.PROPAGATION_MAX;
        return switch (cost.subject()) {
            case ANY -> true;
            case MESSAGES -> EnumSet.range(Metric.MSGS_PER_OP, Metric.MESSAGES).contains(figure.of());
            case LATENCY -> isOfLatency;
            // Wherever a value begins, some node is at least half the longest path away.
            case DISTANCE ->
                isOfLatency && cost.transitMillis() >= figure.limit().bound() * (isMaximum ? 1 : 2);
        };
    }
}
