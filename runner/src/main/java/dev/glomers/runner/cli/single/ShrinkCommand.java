package dev.glomers.runner.cli.single;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.recording.RecordedRun;
import dev.glomers.bench.shrink.FailureCriterion;
import dev.glomers.bench.shrink.FailureKind;
import dev.glomers.bench.shrink.ShrinkOptions;
import dev.glomers.bench.shrink.ShrinkResult;
import dev.glomers.bench.shrink.Shrinker;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.FormatOption;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.text.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "shrink",
        customSynopsis = "glomers shrink TEST [OPTIONS] [-- ARGUMENT...]",
        description = """
                Reduce a failing test to a small scenario.

                A scenario is a text file that scripts the requests, faults and message delays of a test. The command
                removes ops, faults, clients and nodes for as long as the test fails in the same way. For a cell, a
                missed limit also counts as a failure. The file always holds the smallest scenario so far, so you can
                stop the search with Ctrl-C.

                The exit code is 0 if a scenario was written, and 4 if the test does not fail. See
                docs/guides/debug.md.
                """,
        footer = """
                glomers shrink results/tests/store/latest
                glomers shrink my-experiment.yaml --cell nemesis=partition --budget 5m
                """)
public final class ShrinkCommand extends SingleTestCommand {
    private static final Pattern FAILING_RUNS = Pattern.compile("([1-9]\\d?)/([1-9]\\d?)");

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final SearchBudgetOption budget = new SearchBudgetOption();

    @Option(names = "--scenario-out", paramLabel = "FILE", description = "Write the scenario to this file." + DEFAULT)
    private Path scenarioOut = Path.of("shrunk.txt");

    @Option(
            names = "--fails",
            paramLabel = "K/N",
            description = "On the real clock, where a test does not fail every time, accept a smaller test only"
                    + " if it fails in K of N trials. Default: 2/3.")
    private @Nullable String fails;

    /** The failures of the trials that were valid, but missed a limit. */
    private final Set<FailureKind> missedLimits = ConcurrentHashMap.newKeySet();

    @Override
    boolean isText() {
        return !format.isJson();
    }

    @Override
    void checkFlags() {
        SearchBudget unusedBudget = budget.get();
        FailureCriterion unusedCriterion = criterion(TestPlan.Clock.VIRTUAL);
        scenarioOut = writable(scenarioOut);
    }

    /** The search ends by itself after the current run, so that its result is still shown. */
    @Override
    void stop(Thread running) {}

    @Override
    ExitCode run(LoadedTest loaded) throws IOException {
        TestPlan plan = loaded.test().plan();
        // Every trial changes the conditions of a limit, so a flag that also does is no reason to drop it.
        ShrinkOptions options = ShrinkOptions.within(budget.forShrinking(plan.clock()))
                .withCriterion(criterion(plan.clock()).withJudge(run -> kind(run, loaded.allExpectations())))
                .savingTo(scenarioOut);
        ShrinkSummary summary = new ShrinkSummary(terminal(), scenarioOut, this::isStopped);
        ShrinkResult result = Shrinker.shrink(plan, loaded.test().scenario(), options, summary);
        if (format.isJson()) {
            VerdictJson.print(summary.toJson(result), out());
        } else {
            summary.print(result, loaded);
            if (result instanceof ShrinkResult.Shrunk shrunk && missedLimits.contains(shrunk.kind())) {
                terminal()
                        .text(
                                "The limit is meant for the whole test, and a correct node may also miss it in a smaller one."
                                        + " A replay judges no limits, so check your fix with the original cell.",
                                Style.DOUBTFUL);
            }
        }
        return result instanceof ShrinkResult.Shrunk ? ExitCode.MET : ExitCode.NOT_JUDGED;
    }

    private FailureCriterion criterion(TestPlan.Clock clock) {
        FailureCriterion usual = FailureCriterion.defaultFor(clock);
        if (fails == null) {
            return usual;
        }
        Matcher form = FAILING_RUNS.matcher(fails);
        boolean isValid = form.matches() && Integer.parseInt(form.group(1)) <= Integer.parseInt(form.group(2));
        UserError.require(isValid, "--fails", "\"" + fails + "\"", "K/N with K up to N, such as 2/3");
        return new FailureCriterion(usual.judge(), Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2)));
    }

    /** What the checkers found in a run, or else the first limit of its cell that it missed. */
    private FailureKind kind(RecordedRun run, List<Expectation> expectations) {
        FailureKind found = FailureCriterion.kindOf(run);
        if (found.isFailure() || expectations.isEmpty() || !(run instanceof RecordedRun.Judged judged)) {
            return found;
        }
        SortedMap<String, Double> metrics = GradedTest.metrics(run.plan(), judged.verdict(), run.history());
        for (Expectation expectation : expectations) {
            CellRecord.ExpectationResult result = expectation.check(CellStatus.VALID, metrics);
            // A short test may not have all measurements.
            if (metrics.containsKey(result.metric()) && !result.met()) {
                FailureKind missed = FailureKind.missed("misses " + result.metric() + " " + result.expected());
                missedLimits.add(missed);
                return missed;
            }
        }
        return found;
    }
}
