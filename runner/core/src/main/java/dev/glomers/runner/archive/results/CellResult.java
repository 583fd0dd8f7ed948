package dev.glomers.runner.archive.results;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.jepsen.NodeLogs;
import dev.glomers.bench.result.TestResult;
import dev.glomers.checkers.Lazy;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.Metric;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A {@link TestResult} in the form in which a cell records it, with what only the runner can know. It formats the
 * status and the explanations of that result, and has no rules of its own.
 *
 * @param harnessFailure if present, the test has no result of its own, and {@code test} has only what was seen until then
 * @param lazyMetrics searches judge thousands of tests, and rarely need their metrics
 * @param stated the verdict in the results.edn of a harness in another process, before any rule of ours
 */
public record CellResult(
        TestResult test,
        Optional<HarnessFailure> harnessFailure,
        NodeLogs logs,
        Supplier<SortedMap<String, Double>> lazyMetrics,
        Optional<Validity> stated) {
    /** For a test whose logs are not needed, or that ran in memory. */
    public static CellResult of(TestResult test) {
        return of(test, new NodeLogs(Optional.empty()));
    }

    public static CellResult of(TestResult test, NodeLogs logs) {
        return new CellResult(test, Optional.empty(), logs, new Lazy<>(() -> MetricsReader.of(test)), Optional.empty());
    }

    /** For a test that left nothing. */
    public static CellResult of(HarnessFailure failure) {
        return of(TestResult.unchecked(Optional.empty(), List.of())).with(failure);
    }

    public CellStatus status() {
        return harnessFailure.map(HarnessFailure::status).orElseGet(() -> CellStatus.of(test.status()));
    }

    /** Why the test is not valid, in at most three lines; empty if it is valid. Pictures are left to the cell's page. */
    public String explanation() {
        if (harnessFailure.isPresent()) {
            return harnessFailure.get().explanation();
        }
        return joined(test.explanations().stream()
                .filter(each -> each.kind() != Explanation.Kind.PICTURE)
                .map(this::inCell)
                .toList());
    }

    /** Joins texts to one, in which the first fix keeps its own line. */
    public static String joined(List<String> texts) {
        String all = "";
        for (String text : texts) {
            boolean hasNoFix = all.lines().count() == 1 && !text.isEmpty();
            all = hasNoFix ? Sentences.sentence(all) + " " + text : Sentences.more(all, text);
        }
        return all;
    }

    public List<CellWarning> warnings() {
        return test.warnings().stream()
                .map(warning -> new CellWarning(warning.kind(), inCell(warning)))
                .distinct()
                .toList();
    }

    /** Names the node's log after a text about a crash or an error in that log, and says what muting means. */
    private String inCell(Warning warning) {
        String addition = switch (warning.kind()) {
            case CRASH, LATE_START, ENDED_THREAD, LOGGED_ERROR -> logs.location(warning.node());
            case MUTED -> "All later output was ignored.";
            default -> "";
        };
        return Sentences.more(warning.text(), addition);
    }

    private String inCell(Explanation explanation) {
        for (Warning warning : test.warnings()) {
            if (warning.text().equals(explanation.text())) {
                return inCell(warning);
            }
        }
        boolean isCrash =
                explanation.kind() == Explanation.Kind.CRASH || explanation.kind() == Explanation.Kind.LATE_START;
        return Sentences.more(explanation.text(), isCrash ? logs.location(explanation.node()) : "");
    }

    /** By their labels. */
    public SortedMap<String, Double> metrics() {
        return lazyMetrics.get();
    }

    /** Whether the nodes are the reason why a test is unknown or was cut off, so that it fails. */
    public boolean areNodesToBlame() {
        if (!status().isCutOff()) {
            return test.areNodesToBlame();
        }
        Set<Warning.Kind> lasting = EnumSet.of(Warning.Kind.CRASH, Warning.Kind.HANG, Warning.Kind.MUTED);
        return switch (harnessFailure.orElseThrow().blame()) {
            case NODES -> true;
            case MACHINE -> false;
            case OPEN ->
                test.warnings().stream()
                        .anyMatch(warning -> lasting.contains(warning.kind())
                                && !warning.node().isEmpty());
        };
    }

    /** Whether the test ended early because a node answered too late, which a busy machine can cause. */
    public boolean isLateStart() {
        return test.first(Explanation.Kind.LATE_START).isPresent()
                && test.first(Explanation.Kind.CRASH).isEmpty();
    }

    /** The data for the cell's page, with the last lines of the nodes that are blamed. */
    public CellDetail detail() {
        Set<String> blamed = new LinkedHashSet<>();
        test.observed().forEach(explanation -> blamed.add(explanation.node()));
        for (Warning warning : test.warnings()) {
            if (warning.kind().compareTo(Warning.Kind.UNANSWERED) < 0) {
                blamed.add(warning.node());
            }
        }
        blamed.addAll(test.evidence().muted());
        blamed.addAll(logs.panics().keySet());
        return DetailReader.read(test, logs, blamed);
    }

    public CellResult with(HarnessFailure failure) {
        return new CellResult(test, Optional.of(failure), logs, lazyMetrics, stated);
    }

    public CellResult withStated(Optional<Validity> verdict) {
        return new CellResult(test, harnessFailure, logs, lazyMetrics, verdict);
    }

    /** The same result with a warning of the runner, and with its consequence. */
    public CellResult with(Warning warning) {
        return with(Map.of(), List.of(warning));
    }

    public CellResult with(Map<Metric, Double> measurements, List<Warning> warnings) {
        SortedMap<String, Double> all = new TreeMap<>(metrics());
        measurements.forEach((metric, measurement) -> all.put(metric.label(), measurement));
        return new CellResult(test.withWarnings(warnings), harnessFailure, logs, () -> all, stated);
    }
}
