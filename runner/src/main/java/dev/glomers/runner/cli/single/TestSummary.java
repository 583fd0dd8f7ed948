package dev.glomers.runner.cli.single;

import dev.glomers.bench.check.evidence.BasisText;
import dev.glomers.bench.session.FailureKind;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.TestResult;
import dev.glomers.bench.session.output.FinishedTest;
import dev.glomers.bench.session.output.TestProgress;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.run.Grading;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Prints one test: the warnings while it runs, and then its verdict with everything that explains it. */
final class TestSummary implements TestProgress {
    private final Terminal terminal;
    private final ProgressLine progress;
    private final VerdictScreen screen;
    /** A test that starts again reports its warnings again. */
    private final Set<String> printed = new LinkedHashSet<>();

    TestSummary(Terminal terminal, ProgressLine progress) {
        this.progress = progress;
        this.terminal = terminal;
        screen = new VerdictScreen(terminal);
    }

    @Override
    public void isolationChanged(Sentences warning) {
        warnOnce("", warning.text());
    }

    @Override
    public void warned(Warning warning, String at) {
        warnOnce(at, warning.text());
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
        result.warnings().stream()
                .filter(warning -> !test.request().notes().contains(warning.text()))
                .forEach(warning -> warnOnce("", warning.text()));
        result.coverage().lines().forEach(screen::paragraph);
        terminal.println();

        printHeadline(grading);
        List<String> reasons = reasons(grading, store);
        List<String> shown = new ArrayList<>();
        for (String reason : reasons) {
            // The first reason stands below the headline, even if it was a warning while the test ran.
            if (shown.isEmpty() || !printed.contains(reason)) {
                shown.add(withoutRepetition(reason, shown, result.anomalies()));
            }
        }
        shown.forEach(screen::paragraph);
        screen.anomalies(result.anomalies(), reasons);
        result.basis().ifPresent(basis -> screen.paragraph(BasisText.of(basis)));
        terminal.println();
    }

    /** The text about a picture describes its anomaly, as the checker's summary may just have done. Its end remains. */
    private static String withoutRepetition(String text, List<String> shown, List<Anomaly> anomalies) {
        for (Anomaly anomaly : anomalies.subList(0, Math.min(anomalies.size(), Anomaly.MAX_PER_KIND))) {
            String words = anomaly.explanation();
            boolean isShown = shown.stream().anyMatch(earlier -> VerdictScreen.says(earlier, words));
            if (isShown && text.contains(words) && !text.endsWith(words)) {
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
