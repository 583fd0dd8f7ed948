package dev.glomers.runner.report.answer;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Parameter;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Sample;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.Numbers;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** What limits a finding. Only the caveats that change the answer stand beside it. */
record Caveats(Finding finding) {
    /** The harness holds a request for up to one network latency behind a slower message. A round trip takes two. */
    private static final double HELD_LATENCIES = 1.5;

    /** Shorter latencies consist mostly of the delay that the harness gives each message. */
    private static final double HARNESS_DELAY_MS = 5;

    /** Fewer unserved requests than this share do not even reach the 99th percentile. */
    private static final double UNSERVED_SHARE = 0.01;

    List<String> decisive() {
        List<String> caveats = new ArrayList<>();
        CaseSummary summary = finding.summary();
        if (finding.settings().size() < finding.contests().size()) {
            caveats.add("This covers %s of the %s settings. The others lack a value, or have failed tests."
                    .formatted(finding.settings().size(), finding.contests().size()));
        }
        double unserved = configurations()
                .mapToDouble(tests ->
                        1 - Sample.meanOf(tests.cells(), Metric.SERVED_FRACTION).orElse(1.0))
                .max()
                .orElse(0);
        if (finding.metric().isResponseTime() && unserved >= UNSERVED_SHARE) {
            caveats.add(
                    "Up to " + Numbers.percent(unserved) + " of the requests were not served, and have no latency.");
        }
        if (!summary.confounders().isEmpty() && summary.by().isOfPrograms()) {
            caveats.add("The cases also differ in " + Enumeration.and(summary.confounders()) + ".");
        }
        if (isBelowOneHop()
                && finding.statement().stated().stream()
                        .anyMatch(gap -> !gap.change().hasRatio())) {
            caveats.add("0 ms means that no read came early enough to miss the value.");
        }
        double lowestLimit =
                Numbers.limits(summary.cells(), finding.metric()).stream().reduce(Double.POSITIVE_INFINITY, Math::min);
        if (waitsInLine()
                && isBelowOneHop()
                && configurations().anyMatch(tests -> {
                    double hop = longestHoldMs(tests.cells().get(0));
                    double mean = tests.mean(finding.metric());
                    return mean < Math.min(hop, lowestLimit) && mean + hop >= lowestLimit;
                })) {
            caveats.add(
                    "The limit may hold only because reads wait behind slower messages. See glomers help overtaking.");
        }
        return caveats;
    }

    List<String> others() {
        Metric metric = finding.metric();
        List<String> notes = new ArrayList<>();
        IntSummaryStatistics repeats =
                configurations().mapToInt(it -> it.sample(metric).size()).summaryStatistics();
        if (repeats.getMax() > 1) {
            notes.add("The figures are means of %s%s repeats."
                    .formatted(repeats.getMin() < repeats.getMax() ? repeats.getMin() + " to " : "", repeats.getMax()));
        }
        if (isBelowOneHop()) {
            notes.add("Values take at least this long to reach all nodes. The figures get more exact with a higher rate"
                    + (waitsInLine() ? " or, on the simulator, with the option overtaking." : ".")
                    + " To compare designs, use " + Metric.PROPAGATION_P50.label() + ".");
        }
        // The name of a case does not show the arguments on which its verdicts depend.
        Map<String, List<CellRecord>> cases = CellGroup.by(finding.summary().cells(), CellRecord::name);
        cases.forEach((name, tests) -> {
            String arguments = SettingWords.arguments(tests.get(0));
            if (cases.size() > 1
                    && !arguments.isEmpty()
                    && Axes.ofPrograms(tests).isEmpty()) {
                notes.add(SafeText.visible(name) + " has " + arguments + ".");
            }
        });
        if (!metric.caveat().isEmpty()) {
            notes.add(metric.caveat());
        }
        if (ChangeRule.isLatency(metric) && hasMeanBelow(test -> 1)) {
            notes.add("Latencies that differ by less than 1 ms count as equal.");
        }
        if (waitsInLine() && metric.isResponseTime() && hasMeanBelow(test -> HELD_LATENCIES * longestHoldMs(test))) {
            notes.add(
                    "These latencies include the time that a request waits behind slower messages. See glomers help overtaking.");
        }
        return notes;
    }

    private boolean waitsInLine() {
        return Axes.value(finding.summary().cells().get(0), TestOption.OVERTAKING.label())
                .equals("false");
    }

    /** Such a stable latency is possible only because reads wait behind the messages that they look for. */
    private boolean isBelowOneHop() {
        return List.of(Metric.STABLE_P50, Metric.STABLE_P95, Metric.STABLE_P99, Metric.STABLE_MAX)
                        .contains(finding.metric())
                && hasMeanBelow(Caveats::longestHoldMs);
    }

    private boolean hasMeanBelow(ToDoubleFunction<CellRecord> bound) {
        return configurations()
                .anyMatch(it -> it.mean(finding.metric())
                        < bound.applyAsDouble(it.cells().get(0)));
    }

    private Stream<Alternative> configurations() {
        return finding.contests().stream()
                .flatMap(it -> it.alternatives().stream())
                .filter(it -> it.has(finding.metric()));
    }

    private static double longestHoldMs(CellRecord cell) {
        String latency = Axes.value(cell, TestOption.LATENCY.label());
        // Requests over TCP never wait for other connections, and the workloads that send them are not built in.
        boolean holdsRequests =
                Workloads.names().contains(Parameter.valueOf(cell, "workload")) && Axes.isNumber(latency);
        return holdsRequests && Double.parseDouble(latency) > HARNESS_DELAY_MS ? Double.parseDouble(latency) : 0;
    }
}
