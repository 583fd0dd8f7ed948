package dev.glomers.runner.cli.single;

import dev.glomers.bench.basis.BasisText;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.run.TestProgress;
import dev.glomers.bench.session.TestResult;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.experiment.Expectation;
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
    public void isolationChanged(Advice warning) {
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
    void print(GradedTest test, Path store) {
        TestResult result = test.result();
        result.warnings().stream()
                .filter(warning -> !test.test().request().notes().contains(warning.text()))
                .forEach(warning -> warnOnce("", warning.text()));
        result.coverage().lines().forEach(screen::paragraph);
        terminal.println();
        printHeadline(test);
        List<String> reasons = reasons(test, store);
        reasons.stream().filter(reason -> !printed.contains(reason)).forEach(screen::paragraph);
        result.verdict().ifPresent(verdict -> screen.anomalies(verdict.anomalies(), reasons));
        result.basis().ifPresent(basis -> screen.paragraph(BasisText.of(basis)));
        terminal.println();
    }

    private void printHeadline(GradedTest test) {
        boolean missesLimit = test.result().isValid() && !test.hasPassed();
        String verdict = test.status().label();
        if (test.hasPassed() && !test.result().isValid()) {
            verdict += ", as expected";
        }
        Validity result = test.hasPassed()
                ? Validity.VALID
                : test.status() == CellStatus.UNKNOWN ? Validity.UNKNOWN : Validity.INVALID;
        String failure = test.failure().isEmpty() ? "" : ": " + test.failure();
        screen.headline(result, missesLimit ? "valid, but it misses its expectations" : verdict + failure);
    }

    /** Why the test is not valid, and which expectations it missed: the most important text first. */
    static List<String> reasons(GradedTest test, Path store) {
        TestResult result = test.result();
        List<String> reasons = new ArrayList<>();
        result.explanations().forEach(explanation -> reasons.add(explanation.fullText()));
        if (result.earlyEnd().isPresent()) {
            Path log =
                    store.resolve("node-logs").resolve(result.earlyEnd().get().node() + ".log");
            if (log.toFile().length() > 0) {
                reasons.add("The node's whole output is in " + log);
            }
        }
        for (CellRecord.ExpectationResult missed : test.missed()) {
            // A verdict other than valid is explained above, and such a test may lack measurements.
            if (result.isValid()
                    || test.status() == CellStatus.INVALID && !missed.metric().equals(Expectation.Verdict.KEY)) {
                reasons.add(missed.metric() + " is " + missed.found() + ", expected " + missed.expected() + ".");
            }
        }
        if (result.isValid() && !test.hasPassed()) {
            reasons.addAll(StoredSpacetime.costsOfStore(store));
        }
        return reasons;
    }
}
