package dev.glomers.runner.report.index;

import dev.glomers.checkers.text.Rounding;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.support.statistics.PassRate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the runs since which a configuration fails, or passes. A verdict is a fact, which needs no interval. */
record VerdictSteps(History history, String configuration) {
    private static final int LASTING_RUNS = 3;

    List<RunStep> find() {
        int[] runs = history.observing(configuration)
                .filter(run -> !rate(run).isEmpty())
                .toArray();
        return IntStream.range(1, runs.length)
                .filter(at -> isStep(runs, at))
                .mapToObj(at -> step(runs[at - 1], runs[at]))
                .toList();
    }

    private RunStep step(int previous, int run) {
        double before = rate(previous).fraction();
        double after = rate(run).fraction();
        String words = Math.abs(after - before) == 1
                ? (after == 0 ? " fails since here" : " passes since here")
                : " passes " + Rounding.percent(before) + " → " + Numbers.percent(after);
        List<String> options = history.changedOptions(configuration, previous, run);
        return new RunStep(run, configuration, Optional.empty(), after < before, words, options);
    }

    private PassRate rate(int run) {
        return new CellGroup(history.runs().get(run).repeats(configuration)).passRate();
    }

    /** A flaky test of an unchanged node would be a step in every other run, so only its newest failure is one. */
    private boolean isStep(int[] runs, int at) {
        PassRate before = rate(runs[at - 1]);
        PassRate after = rate(runs[at]);
        if (before.hasFailures() == after.hasFailures()) {
            return before.pValue(after)
                    <= ChangeRule.USUAL.among(runs.length - 1).errorRate();
        }
        boolean hasChanged = !version(runs[at - 1]).equals(version(runs[at]))
                || !history.changedOptions(configuration, runs[at - 1], runs[at])
                        .isEmpty();
        boolean isReversal =
                Math.abs(after.fraction() - before.fraction()) == 1 && after.total() >= ChangeRule.FEWEST_REPEATS;
        boolean lasts = isSteady(runs, at - LASTING_RUNS, at) && isSteady(runs, at, at + LASTING_RUNS);
        return hasChanged || isReversal || lasts || (after.hasFailures() && isSteady(runs, at, runs.length));
    }

    /** Whether all runs of this range have failures, or none of them. The range may reach beyond the history. */
    private boolean isSteady(int[] runs, int from, int to) {
        return IntStream.range(Math.max(0, from), Math.min(runs.length, to))
                        .mapToObj(at -> rate(runs[at]).hasFailures())
                        .distinct()
                        .count()
                == 1;
    }

    private String version(int run) {
        return ProvenanceLines.version(
                history.runs().get(run).listed().summary().provenance());
    }
}
