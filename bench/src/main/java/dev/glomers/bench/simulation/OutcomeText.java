package dev.glomers.bench.simulation;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.ProvingOps;
import dev.glomers.bench.explain.ShownText;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.divergence.ComparisonText;
import dev.glomers.bench.session.divergence.ReplayComparison;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes an {@link Outcome} for the message of a failed test: the cause, its proof, and how to reproduce it.
 */
final class OutcomeText {
    private static final int MAX_OTHER_KINDS = 3;
    private static final int MAX_EVENTS = 8;
    private static final int MAX_SECTION_LINES = 30;
    /** A client can read a very long value. */
    private static final int MAX_EVENT_LENGTH = 160;

    private OutcomeText() {}

    /** Throws an AssertionError unless the checkers have judged the run with this result. */
    static void expect(Validity expected, BaseOutcome run) {
        Outcome outcome = (Outcome) run;
        if (outcome.validity() != expected) {
            AssertionError error = new AssertionError(
                    expected == Validity.VALID ? describeOnce(run) : "Expected an invalid run. " + outcome);
            error.setStackTrace(Stream.of(error.getStackTrace())
                    .dropWhile(OutcomeText::isOwnFrame)
                    .toArray(StackTraceElement[]::new));
            throw error;
        }
        if (expected == Validity.VALID) {
            // Nobody reads the warnings of a test that passes, unless they are printed.
            run.result.warnings().stream()
                    .filter(SeedSeries::isFirstOfItsKind)
                    .forEach(warning -> System.err.println(ControlCharacters.escaped(
                            "Warning (" + outcome.plan().workload().name() + ", seed " + run.origin.testSeed() + "): "
                                    + Sentences.indented(warning.text()))));
        }
    }

    private static boolean isOwnFrame(StackTraceElement frame) {
        return Stream.of(OutcomeText.class, BaseOutcome.class, Outcome.class)
                .anyMatch(own -> frame.getClassName().startsWith(own.getName()));
    }

    /** In a series of seeds, only the first run with a failure has the whole description. */
    private static String describeOnce(BaseOutcome run) {
        long seed = run.origin.testSeed();
        long firstSeed = SeedSeries.firstSeedWith(FailureKind.of(run.result), seed);
        if (firstSeed == seed) {
            return describe(run);
        }
        String cause =
                result((Outcome) run, run.result).get(0).lines().findFirst().orElseThrow();
        return cause + " (Like seed " + firstSeed + ". For the details of seed " + seed + ", pass -Dglomers.seed="
                + seed + ".)";
    }

    static String describe(BaseOutcome run) {
        Outcome outcome = (Outcome) run;
        RunOrigin origin = run.origin;
        List<String> lines = new ArrayList<>(result(outcome, run.result));
        if (outcome.status() == Status.UNKNOWN && origin.isScripted() && run.result.hasGrounds()) {
            lines.add(
                    "  A script or a scenario gets no final reads by itself. If the checker needs them, end the script"
                            + " with recoverAndFinish(), or add them to the scenario.");
        }
        if (!run.result.hasFoundNothing() && run.result.isReplayable()) {
            lines.addAll(run.race());
            lines.addAll(reproduction(run.comparison(), outcome.plan()));
        }
        ShownText shown = new ShownText();
        lines.forEach(shown::add);
        lines.addAll(context(outcome, origin, shown));
        // An anomaly has its own ops, and a crash its own output.
        if (outcome.status() == Status.HUNG || outcome.status() == Status.UNKNOWN) {
            lines.addAll(lastEvents(outcome));
        }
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
            case INVALID ->
                result.anomalies().isEmpty() ? withReasons("The run is invalid. ", explanations) : anomalies(result);
            case UNKNOWN -> withReasons("The run proves nothing. ", explanations);
            case HUNG -> withReasons("The run hangs. ", explanations);
            case CRASHED ->
                withReasons(
                        "The run crashed. ",
                        Stream.concat(
                                        Stream.of(((Outcome.Crashed) outcome).why()),
                                        explanations.stream().skip(1))
                                .toList());
        };
    }

    /** The first reason continues the heading. */
    private static List<String> withReasons(String heading, List<String> reasons) {
        List<String> lines = reasons.stream().flatMap(String::lines).toList();
        return section(heading + lines.get(0), lines.subList(1, lines.size()));
    }

    /** The cause, the clearest anomaly with its ops, and one line for each other kind of anomaly. */
    private static List<String> anomalies(TestResult result) {
        Map<AnomalyKind, Anomaly> firstOfKind = new LinkedHashMap<>();
        result.anomalies().forEach(anomaly -> firstOfKind.putIfAbsent(anomaly.kind(), anomaly));
        Anomaly first = result.anomalies().get(0);
        ShownText shown = new ShownText();
        List<String> reasons = new ArrayList<>();
        cause(result, first).ifPresent(cause -> reasons.add(shown.add(cause)));
        // The reason why requests failed already says that they did.
        if (first.kind().category() != AnomalyKind.Category.PROGRESS && !shown.has(first.explanation())) {
            reasons.add(shown.add(sentence(first)));
        }
        reasons.addAll(ProvingOps.lines(first));
        firstOfKind.values().stream()
                .skip(1)
                .filter(other -> !shown.has(other.explanation()))
                .limit(MAX_OTHER_KINDS)
                .forEach(other -> sentence(other).lines().limit(1).forEach(reasons::add));
        if (result.anomalies().size() > 1) {
            reasons.add("Outcome.anomalies() lists " + result.anomalies().size() + " anomalies.");
        }
        return withReasons("The run is invalid. ", reasons);
    }

    /** What has led to the anomalies, if that is known: a hang, an exception, or the reason why requests failed. */
    private static Optional<String> cause(TestResult result, Anomaly first) {
        Explanation main = result.explanations().get(0);
        if (main.kind() == Explanation.Kind.HANG || main.kind() == Explanation.Kind.EXCEPTION) {
            return Optional.of(main.fullText());
        }
        boolean isMissingResponse = first.kind().category() == AnomalyKind.Category.PROGRESS;
        return isMissingResponse ? Optional.of(first.kind().name() + ": " + main.text()) : Optional.empty();
    }

    private static String sentence(Anomaly anomaly) {
        return anomaly.kind().name() + ": " + anomaly.explanation();
    }

    /** Describes the run of a script that has thrown. A verdict would mislead, but an exception of a node may be the cause. */
    static String ofUnfinishedScript(BaseOutcome run) {
        List<String> lines = new ArrayList<>();
        run.result
                .first(Explanation.Kind.EXCEPTION)
                .ifPresent(thrown -> lines.add(Sentences.indented(thrown.fullText())));
        lines.addAll(context((Outcome) run, run.origin, new ShownText()));
        lines.addAll(lastEvents((Outcome) run));
        return String.join("\n", lines);
    }

    /** The test, how to reproduce it, the warnings that are news, and the scenario. */
    private static List<String> context(Outcome outcome, RunOrigin origin, ShownText shown) {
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
        outcome.warnings().stream()
                .filter(warning -> !warning.lines().allMatch(shown::has))
                .forEach(warning -> lines.add("Warning: " + Sentences.indented(warning)));
        if (origin.isScripted()) {
            Scenario scenario = origin.scenario().withFlags(List.of());
            lines.addAll(section("Scenario:", shortened(scenario.text().lines().toList())));
        }
        return lines;
    }

    private static List<String> lastEvents(Outcome outcome) {
        List<String> events = outcome.lastEvents();
        return section(
                "Last events:", shortened(events.subList(Math.max(0, events.size() - MAX_EVENTS), events.size())));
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
