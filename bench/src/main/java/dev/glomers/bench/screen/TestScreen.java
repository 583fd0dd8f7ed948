package dev.glomers.bench.screen;

import dev.glomers.bench.basis.BasisText;
import dev.glomers.bench.plan.NetworkMode;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.replay.BenchHints;
import dev.glomers.bench.replay.PreparedTest;
import dev.glomers.bench.run.CrashReport;
import dev.glomers.bench.run.Diagnosis;
import dev.glomers.bench.run.Ending;
import dev.glomers.bench.run.StoreDetail;
import dev.glomers.bench.run.TestProgress;
import dev.glomers.bench.run.TestResult;
import dev.glomers.bench.run.TestRunner;
import dev.glomers.bench.run.TestStatus;
import dev.glomers.bench.run.UnfinishedTest;
import dev.glomers.bench.session.AssertionCoverage;
import dev.glomers.bench.session.EvidenceGap;
import dev.glomers.bench.session.IsolationAdvice;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.store.Store;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Plural;
import dev.glomers.checkers.advice.Warning;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Prints one test as {@code bench test} does: its progress while it runs, and then its result. */
public final class TestScreen implements TestProgress {
    private final PrintStream out;
    private final Path workingDirectory;
    private final boolean isArchived;
    private final TestRunner runner;
    /** The warnings that have been printed, so that a restart of the test does not repeat them. */
    private final Set<String> printed = new LinkedHashSet<>();

    /** @param out should be a {@link ConsoleOutput}, since the screen quotes what nodes have printed */
    public TestScreen(Path workingDirectory, StoreDetail detail, PrintStream out) {
        this.out = out;
        this.workingDirectory = workingDirectory;
        this.isArchived = detail != StoreDetail.ALL;
        this.runner = new TestRunner(workingDirectory, detail, this);
    }

    /** Runs one test on a new screen. */
    public static TestResult run(PreparedTest request, Path workingDirectory, StoreDetail detail, PrintStream out)
            throws IOException, InterruptedException {
        return new TestScreen(workingDirectory, detail, out).run(request);
    }

    /** Runs a test with a {@link TestRunner}, and prints it. */
    public TestResult run(PreparedTest request) throws IOException, InterruptedException {
        TestResult result = runner.run(request);
        print(result);
        return result;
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
        request.notes().forEach(note -> out.println("Warning: " + note));
        out.println("bench " + Session.version() + ": " + plan.workload().name() + ", "
                + Plural.of(plan.nodes().size(), "node") + ", "
                + plan.clock().name().toLowerCase(Locale.ROOT) + " clock, seed " + plan.seed());
        if (request.isClockAutomatic() && plan.clock() == Clock.REAL && plan.network() == NetworkMode.AUTO) {
            out.println(IsolationAdvice.REAL_CLOCK);
        }
    }

    @Override
    public void isolationChanged(Advice warning) {
        printWarning(warning.text());
    }

    @Override
    public void warned(Warning warning, String at) {
        printOnce(Advice.indented(at + warning.text()));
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

    private void print(TestResult result) {
        if (result.store().isEmpty()) {
            return;
        }
        Store store = result.store().get();
        if (result.ending() instanceof Ending.Crashed crash) {
            out.println(CrashReport.withLog(crash, store, shown(store)));
            result.warnings().isolation().forEach(warning -> printWarning(warning.text()));
        }
        result.judged().ifPresent(judged -> printVerdict(result, judged));
        printStore(store);
    }

    private void printVerdict(TestResult result, TestResult.Judged judged) {
        Diagnosis diagnosis = judged.diagnosis();
        if (!diagnosis.gaps().isEmpty()) {
            out.println(EvidenceGap.describe(diagnosis.gaps()));
        }
        diagnosis.likelyCause().ifPresent(cause -> out.println(Advice.indented(cause)));
        diagnosis.missedFaults().stream().limit(1).forEach(fault -> out.println(Advice.indented(fault.text())));
        out.println(judged.verdict().explain());
        // The warnings are repeated, since the first lines have scrolled away by now.
        result.request().notes().forEach(this::printWarning);
        result.warnings().summaryTexts().forEach(this::printWarning);
        diagnosis.findings().stream()
                .filter(finding -> !diagnosis.likelyCause().equals(Optional.of(finding)))
                .forEach(finding -> out.println(Advice.indented(finding)));
        out.println();
        judged.basis().ifPresent(basis -> out.println(BasisText.of(basis)));
        out.println(closingLine(result.ending(), judged.verdict().validity()));
    }

    /** Jepsen's closing lines, which scripts look for, and two of our own for tests that Jepsen would pass. */
    private static String closingLine(Ending ending, Validity validity) {
        if (validity == Validity.VALID && ending instanceof Ending.Unknown unknown) {
            return unknown.reason() == Ending.Reason.MISSING_EVIDENCE
                    ? "No errors found, but evidence is missing. ಠ~ಠ"
                    : "No errors found, but a fault never affected a node. ಠ~ಠ";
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
        out.println("Warning: " + Advice.indented(text));
    }

    private void printOnce(String text) {
        if (printed.add(text)) {
            out.println(text);
        }
    }
}
