package dev.glomers.bench.simulation;

import dev.glomers.bench.divergence.ComparisonText;
import dev.glomers.bench.divergence.ReplayComparison;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.EvidenceGap;
import dev.glomers.bench.session.TestEvidence;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.advice.Cut;
import dev.glomers.checkers.advice.Plural;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes an {@link Outcome} for the message of a failed test: the result, how to reproduce it, and the last events.
 */
final class OutcomeText {
    private static final int MAX_ANOMALIES = 3;
    private static final int MAX_SECTION_LINES = 30;
    /** A client can read a very long value. */
    private static final int MAX_EVENT_LENGTH = 160;

    private static final Keyword VALID = Keyword.of("valid?");

    private OutcomeText() {}

    /** Throws an AssertionError unless the checkers have judged the run with this result. */
    static void expect(Validity expected, Outcome outcome) {
        if (outcome.validity() != expected) {
            throw new AssertionError(
                    expected == Validity.VALID ? outcome.toString() : "Expected an invalid run. " + outcome);
        }
    }

    static String describe(Outcome outcome, RunOrigin origin, OutcomeReplay secondRun) {
        List<String> lines = new ArrayList<>(result(outcome));
        lines.addAll(1, hangs(outcome));
        if (outcome instanceof Outcome.Judged && outcome.validity() == Validity.UNKNOWN && origin.isScripted()) {
            lines.add(
                    "  A script or a scenario gets no final reads by itself. If the checker needs them, end the script"
                            + " with recoverAndFinish(), or add them to the scenario.");
        }
        if (!outcome.isValid() && secondRun.isSafe()) {
            lines.addAll(secondRun.race());
            lines.addAll(reproduction(secondRun.comparison(), outcome.plan()));
        }
        lines.addAll(context(outcome, origin));
        return String.join("\n", lines);
    }

    private static List<String> hangs(Outcome outcome) {
        return outcome instanceof Outcome.Judged judged
                ? judged.warningsAboutNodes().stream()
                        .filter(warning -> warning.kind() == Warning.Kind.HANG)
                        .map(warning -> "  " + warning.text())
                        .toList()
                : List.of();
    }

    private static List<String> reproduction(ReplayComparison comparison, TestPlan plan) {
        ComparisonText text = new ComparisonText(comparison);
        if (comparison.isReproduced()) {
            return List.of("Reproduced. " + text.conclusion());
        }
        List<String> details = new ArrayList<>(text.details());
        details.add(
                plan.hasProcesses()
                        ? "To find the cause, run the test with glomers test --twice."
                        : ComparisonText.ADVICE_FOR_PROTOCOLS);
        return section("Not reproducible. " + text.conclusion(), details);
    }

    private static List<String> result(Outcome outcome) {
        if (outcome instanceof Outcome.Crashed crashed) {
            return section("The run crashed.", List.of(crashed.why()));
        }
        return switch (outcome.validity()) {
            case VALID -> List.of("The run is valid.");
            case INVALID -> anomalies(outcome.verdict());
            case UNKNOWN ->
                section("The checkers could not decide whether the run is valid.", doubts(outcome.verdict()));
        };
    }

    private static List<String> anomalies(Verdict verdict) {
        List<Anomaly> anomalies = verdict.anomalies();
        List<String> lines = new ArrayList<>();
        // Build tools show only the first line in their summaries, so it contains the first anomaly.
        lines.add("The run is invalid. " + sentence(anomalies.get(0)));
        List<String> others = new ArrayList<>();
        for (Anomaly anomaly : anomalies.subList(1, Math.min(MAX_ANOMALIES, anomalies.size()))) {
            // The further lines of an explanation, such as its advice, mostly repeat those of the first anomaly.
            sentence(anomaly).lines().limit(1).forEach(others::add);
        }
        if (anomalies.size() > MAX_ANOMALIES) {
            others.add("... and " + (anomalies.size() - MAX_ANOMALIES) + " more, see Outcome.anomalies()");
        }
        if (!others.isEmpty()) {
            lines.addAll(section("Other anomalies:", others));
        }
        List<String> details = verdict.explanations().values().stream()
                .filter(text -> anomalies.stream()
                        .noneMatch(anomaly -> anomaly.explanation().contains(text)))
                .toList();
        if (!details.isEmpty()) {
            lines.addAll(section("Details:", details));
        }
        return lines;
    }

    private static String sentence(Anomaly anomaly) {
        return anomaly.kind().name() + ": " + anomaly.explanation();
    }

    /** The reasons for an unknown verdict. */
    private static List<String> doubts(Verdict verdict) {
        List<String> doubts = new ArrayList<>();
        Optional<TestEvidence> evidence = TestEvidence.in(verdict.results());
        if (evidence.isPresent()) {
            evidence.get().gaps().stream().map(EvidenceGap::sentence).forEach(doubts::add);
        }
        verdict.results().forEach((checker, part) -> {
            if (part instanceof Map<?, ?> results && Validity.UNKNOWN.toEdn().equals(results.get(VALID))) {
                doubts.add(Explained.of(results)
                        .orElse("The result of the checker \"" + checker.name()
                                + "\" is unknown. Outcome.verdict().explain() shows its details."));
            }
        });
        return doubts;
    }

    /** The test, how to reproduce it, the warnings, and the scenario or the last events. */
    static List<String> context(Outcome outcome, RunOrigin origin) {
        TestPlan plan = outcome.plan();
        String faults = plan.faults().isEmpty()
                ? "no faults"
                : String.join(", ", plan.faults().labels());
        List<String> lines = new ArrayList<>();
        lines.add("Test: " + plan.workload().name() + ", "
                + Plural.of(plan.nodes().size(), "node") + ", "
                + Plural.of(plan.concurrency(), "client") + ", " + (origin.isScripted() ? "" : faults + ", ") + "seed "
                + origin.testSeed() + " (with @Seeds, -Dglomers.seed=" + origin.testSeed() + " runs only this seed)");
        outcome.replay().ifPresent(command -> lines.add("replay: " + command));
        if (!outcome.warnings().isEmpty()) {
            lines.addAll(section("Warnings:", outcome.warnings()));
        }
        if (origin.isScripted()) {
            Scenario scenario = origin.scenario().withFlags(List.of());
            lines.addAll(section("Scenario:", shortened(scenario.text().lines().toList())));
        }
        lines.addAll(section("Last events:", shortened(outcome.lastEvents())));
        return lines;
    }

    private static List<String> shortened(List<String> lines) {
        return lines.stream()
                .map(line -> Cut.at(line, MAX_EVENT_LENGTH, " ..."))
                .toList();
    }

    /** A heading, and the first lines of some texts below it. */
    private static List<String> section(String heading, List<String> texts) {
        List<String> body = texts.stream().flatMap(String::lines).toList();
        List<String> lines = new ArrayList<>(List.of(heading));
        body.stream().limit(MAX_SECTION_LINES).forEach(line -> lines.add(line.isEmpty() ? "" : "  " + line));
        if (body.size() > MAX_SECTION_LINES) {
            lines.add("  ... and " + (body.size() - MAX_SECTION_LINES) + " more lines");
        }
        return lines;
    }
}
