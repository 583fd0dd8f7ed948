package dev.glomers.bench.simulation;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.TestResult;
import dev.glomers.bench.session.divergence.ComparisonText;
import dev.glomers.bench.session.divergence.ReplayComparison;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Plural;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes an {@link Outcome} for the message of a failed test: the result, how to reproduce it, and the last events.
 */
final class OutcomeText {
    private static final int MAX_ANOMALIES = 3;
    private static final int MAX_SECTION_LINES = 30;
    /** A client can read a very long value. */
    private static final int MAX_EVENT_LENGTH = 160;

    private OutcomeText() {}

    /** Throws an AssertionError unless the checkers have judged the run with this result. */
    static void expect(Validity expected, Outcome outcome) {
        if (outcome.validity() != expected) {
            throw new AssertionError(
                    expected == Validity.VALID ? outcome.toString() : "Expected an invalid run. " + outcome);
        }
    }

    static String describe(BaseOutcome run) {
        Outcome outcome = (Outcome) run;
        RunOrigin origin = run.origin;
        List<String> lines = new ArrayList<>(result(outcome, run.result));
        if (outcome.status() == Status.UNKNOWN && origin.isScripted()) {
            lines.add(
                    "  A script or a scenario gets no final reads by itself. If the checker needs them, end the script"
                            + " with recoverAndFinish(), or add them to the scenario.");
        }
        if (!run.result.hasFoundNothing() && run.result.isReplayable()) {
            lines.addAll(run.race());
            lines.addAll(reproduction(run.comparison(), outcome.plan()));
        }
        lines.addAll(context(outcome, origin));
        return String.join("\n", lines);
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

    /** Build tools show only the first line in their summaries, so it names the failure. */
    private static List<String> result(Outcome outcome, TestResult result) {
        List<String> explanations = outcome.explanations();
        return switch (outcome.status()) {
            case VALID -> List.of("The run is valid.");
            case INVALID -> anomalies(outcome.verdict(), headline(result));
            case UNKNOWN ->
                section(
                        result.observed().isEmpty()
                                ? "The checkers could not decide whether the run is valid."
                                : "The run proves nothing.",
                        explanations);
            case HUNG -> section("The run hangs. " + explanations.get(0), explanations.subList(1, explanations.size()));
            case CRASHED -> section("The run crashed.", List.of(((Outcome.Crashed) outcome).why()));
        };
    }

    /** Of an invalid run: a hang, or why requests failed, or else the clearest anomaly. */
    private static String headline(TestResult result) {
        Anomaly first = result.anomalies().get(0);
        Explanation main = result.explanations().get(0);
        if (main.kind() == Explanation.Kind.HANG) {
            return main.text() + "\n  " + sentence(first);
        }
        boolean isMissingResponse = first.kind().category() == AnomalyKind.Category.PROGRESS;
        return isMissingResponse ? first.kind().name() + ": " + main.text() : sentence(first);
    }

    private static List<String> anomalies(Verdict verdict, String headline) {
        List<Anomaly> anomalies = verdict.anomalies();
        List<String> lines = new ArrayList<>();

        lines.add("The run is invalid. " + headline);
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
