package dev.glomers.bench.cli.screen;

import dev.glomers.bench.check.evidence.BasisText;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.input.BenchHints;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.regression.Regression;
import dev.glomers.bench.result.AssertionCoverage;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.IsolationWarnings;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.output.CrashReport;
import dev.glomers.bench.session.output.FinishedTest;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.session.output.TestProgress;
import dev.glomers.bench.session.output.TestRunner;
import dev.glomers.bench.session.output.TestStatus;
import dev.glomers.bench.session.output.UnfinishedTest;
import dev.glomers.bench.support.Version;
import dev.glomers.bench.support.store.Store;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Prints one test as {@code bench test} does: its progress while it runs, and then its result. */
public final class TestScreen implements TestProgress {
    private final PrintStream out;
    private final Path workingDirectory;
    private final boolean isArchived;
    private final TestRunner runner;
    /** The warnings that have been printed, so that a restart of the test does not repeat them. */
    private final Set<String> printed = new LinkedHashSet<>();
    /** The texts of the warnings that were shown during the test. */
    private final Set<String> warned = new LinkedHashSet<>();

    /** @param out should be a {@link ConsoleOutput}, since the screen quotes what nodes have printed */
    public TestScreen(Path workingDirectory, StoreDetail detail, PrintStream out) {
        this.out = out;
        this.workingDirectory = workingDirectory;
        this.isArchived = detail != StoreDetail.ALL;
        this.runner = new TestRunner(workingDirectory, detail, this);
    }

    /** Runs one test on a new screen. */
    public static FinishedTest run(PreparedTest request, Path workingDirectory, StoreDetail detail, PrintStream out)
            throws IOException, InterruptedException {
        return new TestScreen(workingDirectory, detail, out).run(request);
    }

    /** See {@link TestRunner#listUsedFilesIn}. */
    public void listUsedFilesIn(Path list) {
        runner.listUsedFilesIn(list);
    }

    /** Runs a test, and prints it. */
    public FinishedTest run(PreparedTest request) throws IOException, InterruptedException {
        return print(Regression.run(request, runner));
    }

    /** See {@link TestRunner#runForFailure}. */
    public FinishedTest runForFailure(
            PreparedTest request,
            Predicate<TestResult> hasPassed,
            BooleanSupplier mustWindDown,
            SessionObserver observer)
            throws IOException, InterruptedException {
        return print(runner.runForFailure(request, hasPassed, mustWindDown, observer));
    }

    private FinishedTest print(FinishedTest test) {
        test.store().ifPresent(store -> print(test.result(), store));
        return test;
    }

    /** See {@link TestRunner#status}. */
    public Optional<TestStatus> status() {
        return runner.status();
    }

    /** See {@link TestRunner#unfinished}. */
    public Optional<UnfinishedTest> unfinished() {
        return runner.unfinished();
    }

    @Override
    public void started(PreparedTest request) {
        TestPlan plan = request.plan();
        printed.clear();
        warned.clear();
        request.notes().forEach(note -> out.println("Warning: " + note));
        out.println("bench " + Version.number() + ": " + plan.workload().name() + ", "
                + Plural.of(plan.nodes().size(), "node") + ", "
                + plan.clock().name().toLowerCase(Locale.ROOT) + " clock, seed " + plan.seed());
        if (request.isClockAutomatic() && plan.clock() == Clock.REAL) {
            IsolationWarnings.onRealClock(plan.network()).lines().forEach(out::println);
        }
    }

    @Override
    public void warned(Warning warning, String at) {
        warned.add(warning.text());
        printOnce(Sentences.indented(at + warning.text()));
        if (warning.kind() == Warning.Kind.MUTED) {
            printOnce("  The simulator ignores everything that a muted node prints, like Maelstrom.");
        }
    }

    @Override
    public void operationsCompleted(AssertionCoverage coverage) {
        coverage.lines().forEach(out::println);
    }

    @Override
    public void scenarioWritten(Path file) {
        out.println("Scenario: " + file + "\nTo replay the test: " + BenchHints.replay(file));
    }

    @Override
    public void aborted(Store store) {
        printStore(store);
    }

    private void print(TestResult result, Store store) {
        List<Explanation> explanations = new ArrayList<>(result.explanations());
        explanations.removeIf(each -> warned.contains(each.text()));
        if (result.verdict().isEmpty()) {
            out.println(CrashReport.of(explanations.remove(0), store, shown(store)));
            explanations.forEach(this::print);
            result.warnings().stream()
                    .filter(warning -> warning.kind() == Warning.Kind.ISOLATION)
                    .forEach(warning -> printWarning(warning.text()));
        } else {
            explanations.stream().limit(1).forEach(this::print);
            out.println(result.verdict().get().explain());
            // The warnings are repeated, since the first lines have scrolled away by now.
            result.warnings().forEach(warning -> printWarning(warning.text()));
            explanations.stream().skip(1).forEach(this::print);
            out.println();
            result.basis().ifPresent(basis -> out.println(BasisText.of(basis)));
            out.println(closingLine(result, result.verdict().get().validity()));
        }
        printStore(store);
    }

    private void print(Explanation explanation) {
        out.println(Sentences.indented(explanation.text()));
    }

    /** Jepsen's closing lines, which scripts look for, and three of our own for tests that Jepsen would not fail. */
    private static String closingLine(TestResult result, Validity ofCheckers) {
        Validity validity = result.status() == Status.INVALID ? Validity.INVALID : ofCheckers;
        if (validity != Validity.INVALID && result.status() == Status.HUNG) {
            return "No errors found, but a node hangs. (ﾉಥ益ಥ）ﾉ ┻━┻";
        }
        if (validity == Validity.VALID && !result.isValid()) {
            return result.lacksOnlyFaults()
                    ? "No errors found, but a fault never affected a node. ಠ~ಠ"
                    : "No errors found, but the test is inconclusive. ಠ~ಠ";
        }
        return switch (validity) {
            case VALID -> "Everything looks good! ヽ(‘ー`)ノ";
            case INVALID -> "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻";
            case UNKNOWN -> "Errors occurred during analysis, but no anomalies found. ಠ~ಠ";
        };
    }

    private void printStore(Store store) {
        if (Files.exists(store.directory())) {
            out.println("Store: " + shown(store));
        }
    }

    /** After a test of an experiment, its store is moved to a directory beside the file with this output. */
    private Path shown(Store store) {
        return isArchived ? Path.of("store") : workingDirectory.relativize(store.directory());
    }

    private void printWarning(String text) {
        out.println("Warning: " + Sentences.indented(text));
    }

    private void printOnce(String text) {
        if (printed.add(text)) {
            out.println(text);
        }
    }
}
