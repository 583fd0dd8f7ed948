package dev.glomers.runner.cli.single;

import dev.glomers.bench.check.evidence.BasisText;
import dev.glomers.bench.explain.ShownText;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.output.FinishedTest;
import dev.glomers.bench.session.output.TestProgress;
import dev.glomers.bench.support.store.Store;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.run.Grading;
import dev.glomers.runner.run.Strictness;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Prints one test. A failure begins with its cause, and ends with the warnings that add something to it. Only a test on the
 * real clock, for which the user has to wait, prints the nodes' mistakes while it runs.
 */
final class TestSummary implements TestProgress {
    private final Terminal terminal;
    private final BarLine progress;
    private final VerdictScreen screen;
    /** A test that starts again reports its warnings again. */
    private final Set<String> printed = new LinkedHashSet<>();

    /** The texts of the warnings that wait for the verdict, each with the time at which it occurred. */
    private final Map<String, String> heldBack = new LinkedHashMap<>();

    private boolean isLive;

    TestSummary(Terminal terminal, BarLine progress) {
        this.progress = progress;
        this.terminal = terminal;
        screen = new VerdictScreen(terminal);
    }

    @Override
    public void started(PreparedTest request) {
        isLive = request.plan().clock() == TestPlan.Clock.REAL;
    }

    @Override
    public void warned(Warning warning, String at) {
        if (isLive) {
            warnOnce(at, warning.text());
        } else {
            heldBack.putIfAbsent(warning.text(), at);
        }
    }

    @Override
    public void aborted(Store store) {
        heldBack.forEach((text, at) -> warnOnce(at, text));
    }

    /** A warning that was printed before the test may come again with a sentence more, which is then printed alone. */
    private void warnOnce(String at, String text) {
        Optional<String> beginning = printed.stream()
                .filter(earlier -> text.startsWith(earlier + " "))
                .findFirst();
        if (beginning.isPresent() && printed.add(text)) {
            progress.printAbove(() ->
                    terminal.detail(text.substring(beginning.get().length()).strip()));
        } else if (printed.add(text)) {
            progress.printAbove(() -> screen.warning(at + text));
        }
    }

    /** @param store the test's store, as the user can name it */
    void print(FinishedTest test, Grading grading, Path store) {
        TestResult result = test.result();
        Set<String> warnings = new LinkedHashSet<>();
        // The result of a test that ended early has the warnings that still matter.
        if (result.verdict().isPresent()) {
            warnings.addAll(heldBack.keySet());
        }
        result.warnings().forEach(warning -> warnings.add(warning.text()));
        test.request().notes().forEach(warnings::remove);
        ShownText shown = new ShownText();
        if (grading.hasPassed() && result.isValid()) {
            printRemarks(warnings, result, shown);
            printVerdict(grading, store, shown);
        } else {
            printVerdict(grading, store, shown);
            printRemarks(warnings, result, shown);
        }
        Strictness.of(grading, grading.result().test().isReplayable())
                .flatMap(reason -> reason.warningFor(test.request()))
                .ifPresent(warning -> screen.paragraph(warning.text()));
        terminal.println();
    }

    private void printRemarks(Set<String> warnings, TestResult result, ShownText shown) {
        for (String warning : warnings) {
            if (!warning.lines().allMatch(shown::has)) {
                warnOnce(heldBack.getOrDefault(warning, ""), warning);
            }
        }
        result.coverage().lines().forEach(screen::paragraph);
    }

    private void printVerdict(Grading grading, Path store, ShownText shown) {
        TestResult result = grading.result().test();
        terminal.println();
        printHeadline(grading);
        for (String reason : reasons(grading, store)) {
            screen.paragraph(shown.add(withoutRepetition(reason, shown, result.anomalies())));
        }
        screen.anomalies(result.anomalies(), shown);
        result.basis().ifPresent(basis -> screen.paragraph(BasisText.of(basis)));
    }

    /** The text about a picture describes its anomaly, as the checker's summary may just have done. Its end remains. */
    private static String withoutRepetition(String text, ShownText shown, List<Anomaly> anomalies) {
        for (Anomaly anomaly : anomalies.subList(0, Math.min(anomalies.size(), Anomaly.MAX_PER_KIND))) {
            String words = anomaly.explanation();
            if (shown.has(words) && text.contains(words) && !text.endsWith(words)) {
                return text.substring(text.indexOf(words) + words.length()).strip();
            }
        }
        return text;
    }

    private void printHeadline(Grading grading) {
        TestResult result = grading.result().test();
        String status = result.status().label();
        String failure = result.status() == Status.INVALID ? ": " + FailureKind.of(result) : "";
        if (grading.hasPassed()) {
            screen.headline(Validity.VALID, result.isValid() ? status : status + ", as expected" + failure);
        } else if (result.isValid() && grading.outcome() == Outcome.UNDECIDED) {
            screen.headline(Validity.UNKNOWN, "valid, but undecided");
        } else if (result.isValid()) {
            screen.headline(Validity.INVALID, "valid, but it misses its expectations");
        } else {
            screen.headline(result.status() == Status.UNKNOWN ? Validity.UNKNOWN : Validity.INVALID, status + failure);
        }
    }

    /** The explanations of the result, and then the expectations that it has missed. */
    static List<String> reasons(Grading grading, Path store) {
        TestResult result = grading.result().test();
        List<String> reasons = new ArrayList<>();
        result.explanations().forEach(explanation -> reasons.add(explanation.fullText()));
        result.earlyEnd()
                .map(end -> store.resolve("node-logs").resolve(end.node() + ".log"))
                .filter(log -> log.toFile().length() > 0)
                .ifPresent(log -> reasons.add("The node's whole output is in " + log));
        reasons.addAll(grading.misses());
        return reasons;
    }
}
