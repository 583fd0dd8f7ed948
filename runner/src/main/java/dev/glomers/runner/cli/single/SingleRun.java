package dev.glomers.runner.cli.single;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.regression.OldFailure;
import dev.glomers.bench.regression.Regression;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.divergence.ComparisonJson;
import dev.glomers.bench.session.divergence.ComparisonText;
import dev.glomers.bench.session.divergence.ReplayComparison;
import dev.glomers.bench.session.output.FinishedTest;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.session.output.TestRunner;
import dev.glomers.runner.archive.CellDirectory;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.cli.common.BarLine;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.engine.MaelstromCommand;
import dev.glomers.runner.report.command.NextStep;
import dev.glomers.runner.report.command.TestHints;
import dev.glomers.runner.run.Grading;
import dev.glomers.runner.run.Strictness;
import dev.glomers.runner.run.Timing;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a test and prints its result, for {@code glomers test} and {@code glomers replay}.
 *
 * @param testsDirectory the directory in which the test leaves its store
 * @param terminal takes the text for people; {@code out} takes JSON and EDN
 */
record SingleRun(
        Path testsDirectory, VerdictFormat.Format format, Terminal terminal, PrintWriter out, PrintWriter err) {
    /** A test whose first run has ended. The path of its store is the one that the user knows. */
    private record FirstRun(TestRunner runner, FinishedTest test, Grading grading, Path store) {
        ExitCode exitCode() {
            return ExitCode.of(grading.outcome());
        }

        ObjectNode toJson() {
            return VerdictJson.of(test.plan(), grading, store);
        }
    }

    /** Runs a test, and runs it again if it has failed or if it records its syscalls. */
    ExitCode test(LoadedTest loaded, PreparedTest test) throws IOException, InterruptedException {
        FirstRun first = runAndPrint(loaded, test, Optional.empty());
        Optional<ReplayComparison> comparison = Optional.empty();
        if (first.test().plan().clock() == TestPlan.Clock.REAL) {
            if (test.recordsSyscalls()) {
                terminal.text("The test did not run twice, because it had to leave virtual time.", Style.BOLD);
            }
        } else if (test.recordsSyscalls()
                || (first.exitCode() == ExitCode.MISSED && first.test().result().isReplayable())) {
            TestRunner runner = first.runner();
            try (BarLine progress = new BarLine(terminal)) {
                progress.follow(status("Running again", runner));
                comparison = Optional.of(runner.runAgain(first.test()));
            }
            new ComparisonScreen(terminal, comparison.get(), first.store())
                    .print(first.test().request());
            if (format == VerdictFormat.Format.edn && !comparison.get().isReproduced()) {
                err.println(new ComparisonText(comparison.get()).conclusion());
            }
        }
        boolean hasDiverged = comparison.isPresent() && !comparison.get().isReproduced();
        boolean lacksSecondRun = test.recordsSyscalls() && comparison.isEmpty();
        Outcome ofSecondRun = hasDiverged ? Outcome.FAILED : lacksSecondRun ? Outcome.UNDECIDED : Outcome.PASSED;
        Outcome outcome = Outcome.worst(List.of(first.grading().outcome(), ofSecondRun));
        ObjectNode json = first.toJson();
        json.put("outcome", outcome.label()).put("passed", outcome == Outcome.PASSED);
        ComparisonJson.addTo(json, comparison, first.store());
        finish(first, json, !hasDiverged);
        return ExitCode.of(outcome);
    }

    /** Runs a stored test, and says whether it did what it had done when it was stored. */
    ExitCode replay(LoadedTest loaded, Optional<OldFailure> old) throws IOException, InterruptedException {
        FirstRun run = runAndPrint(loaded, loaded.test(), old);
        Optional<Reproduction> reproduction = loaded.earlier().map(earlier -> Reproduction.of(earlier, run.test()));
        reproduction.ifPresent(each -> terminal.text(each.explanation(), Style.BOLD));
        ObjectNode json = run.toJson();
        json.put("reproduced", reproduction.map(Reproduction::isReproduced).orElse(null));
        finish(run, json, true);
        boolean hasOrders =
                loaded.test().scenario().isPresent() && run.test().plan().clock() == TestPlan.Clock.VIRTUAL;
        if (hasOrders && run.grading().hasPassed()) {
            terminal.text("To try every order of the scenario's messages, add --all-orders.");
        }
        return run.exitCode();
    }

    private FirstRun runAndPrint(LoadedTest loaded, PreparedTest test, Optional<OldFailure> old)
            throws IOException, InterruptedException {
        BarLine progress = new BarLine(terminal);
        TestSummary summary = new TestSummary(terminal, progress);
        Path directory = CellDirectory.create(testsDirectory).toAbsolutePath();
        TestRunner runner = new TestRunner(directory, StoreDetail.ALL, summary);
        FinishedTest result;
        try (progress) {
            progress.follow(status("Running", runner));
            result = old.isPresent() ? old.get().run(test, runner) : Regression.run(test, runner);
        }
        Grading grading = Grading.of(loaded.expectations(), CellResult.of(result.result()));
        Path store = testsDirectory.resolve(
                directory.relativize(result.store().orElseThrow().directory()));
        // The notes of a regression test are known only after it has run.
        result.request().notes().stream()
                .filter(note -> !test.notes().contains(note))
                .forEach(new VerdictScreen(terminal)::warning);
        summary.print(result, grading, store);
        return new FirstRun(runner, result, grading, store);
    }

    /** How far a test has come, so that a slow one can be told from one that hangs. A quick test shows nothing. */
    private static Supplier<String> status(String title, TestRunner runner) {
        Supplier<Duration> elapsed = SearchBudget.stopwatch();
        return () -> runner.status()
                .filter(now -> elapsed.get().toSeconds() >= 1)
                .map(now -> title + " for " + Timing.show(elapsed.get()) + ": " + now.text())
                .orElse("");
    }

    /** Prints the last lines for people, or else the whole result in the format for programs. */
    private void finish(FirstRun run, ObjectNode json, boolean mayReproduce) {
        TestResult result = run.test().result();
        switch (format) {
            case text -> printNextStep(run, mayReproduce);
            case json -> VerdictJson.print(json, out);
            case edn -> {
                result.earlyEnd().ifPresent(crash -> err.println(Terminal.multiline(crash.fullText())));
                result.verdict().ifPresent(verdict -> VerdictJson.print(verdict.explain(), out));
            }
        }
    }

    private void printNextStep(FirstRun run, boolean mayReproduce) {
        VerdictScreen screen = new VerdictScreen(terminal);
        FinishedTest test = run.test();
        terminal.text("Store: " + run.store());
        test.request()
                .scenarioOut()
                .filter(Files::exists)
                .ifPresent(file -> terminal.text(
                        "Scenario: " + Launchers.argument(Path.of("").toAbsolutePath(), file)));
        printPlainMaelstrom(run);
        if (!run.grading().hasPassed()) {
            // A store has no expectations, so a missed limit is no failure for the commands that take it.
            boolean hasFailure = mayReproduce && FailureKind.of(test.result()).isFailure();
            screen.next(nextStep(run.store(), test, hasFailure));
        }
    }

    /** Prints nothing for a node with variables of its own, because the command would show their values. */
    private void printPlainMaelstrom(FirstRun run) {
        boolean mayDiffer =
                Strictness.of(run.grading(), run.grading().result().test().isReplayable())
                                .isPresent()
                        || run.grading().result().warnings().stream()
                                .anyMatch(warning -> warning.kind().mayDifferOnMaelstrom());
        boolean hasVariables = run.test().plan().nodeRoles().stream()
                .anyMatch(role -> role.launch() instanceof Launch.AsProcess process
                        && !process.environment().isEmpty());
        if (mayDiffer && !hasVariables) {
            MaelstromCommand.forRelease(run.test().request())
                    .ifPresent(argv -> terminal.pasteable(TestHints.ON_PLAIN_MAELSTROM, TestHints.maelstrom(argv)));
        }
    }

    /**
     * The step after a test that has not passed.
     *
     * @param isRepeatable whether the checkers or the nodes have shown a failure that another run may show again
     */
    private static NextStep nextStep(Path store, FinishedTest test, boolean isRepeatable) {
        if (!isRepeatable) {
            return NextStep.of("logs", store);
        }
        boolean isScenario = test.request().scenario().isPresent();
        if (!isScenario && test.result().status() != Status.CRASHED) {
            return NextStep.of("shrink", store);
        }
        // The cause of a crash is usually in the node's log, so shrinking can wait.
        List<String> alternatives = new ArrayList<>();
        boolean isVirtual = test.plan().clock() == TestPlan.Clock.VIRTUAL;
        if (isVirtual && test.plan().hasProcesses() && test.result().isReplayable()) {
            alternatives.add("`glomers debug` stops at the failure");
        }
        if (!isScenario) {
            alternatives.add("`glomers shrink` makes the test smaller");
        } else if (isVirtual) {
            alternatives.add("`glomers keep` writes a regression test");
        }
        return new NextStep(NextStep.of("logs", store).command(), alternatives);
    }
}
