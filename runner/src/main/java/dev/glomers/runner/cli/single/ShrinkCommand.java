package dev.glomers.runner.cli.single;

import dev.glomers.bench.cli.common.ScenarioOut;
import dev.glomers.bench.cli.common.ShrinkFlags;
import dev.glomers.bench.cli.common.ShrinkSummary;
import dev.glomers.bench.hunt.shrink.ShrinkOptions;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.FormatOption;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.report.command.NextStep;
import dev.glomers.runner.run.Grading;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

@Command(
        name = "shrink",
        customSynopsis = "glomers shrink TEST [OPTIONS] [-- ARGUMENT...]",
        description = """
                Reduce a failing test to a small scenario.

                A scenario is a text file that scripts the requests, faults and message delays of a test. The command
                removes ops, faults, clients and nodes for as long as the test fails in the same way. In an experiment, a
                missed limit also counts as a failure. The file always holds the smallest scenario so far, so you can
                stop the search with Ctrl-C.

                The exit code is 0 if a scenario was written, and 4 if the test does not fail. See
                docs/hunt.md.
                """,
        footer = """
                glomers shrink results/tests/store/latest
                glomers shrink my-experiment.yaml --cell nemesis=partition --budget 5m
                """)
public final class ShrinkCommand extends SingleTestCommand {
    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final ShrinkFlags shrinking = new ShrinkFlags();

    @Option(names = "--scenario-out", paramLabel = "FILE", description = "Write the scenario to this file." + DEFAULT)
    private Path scenarioOut = Path.of(ShrinkFlags.DEFAULT_FILE);

    /** The failures of the trials that were valid, but missed a limit. */
    private final Set<FailureKind> missedLimits = ConcurrentHashMap.newKeySet();

    @Override
    boolean isText() {
        return !format.isJson();
    }

    @Override
    void checkFlags() {
        scenarioOut = writable(scenarioOut);
    }

    @Override
    void checkTest(LoadedTest loaded) throws IOException {
        ScenarioOut.checkIsNotInput(scenarioOut, loaded.test().scenario(), Path.of(""));
    }

    /** The search ends its own trials, so that its result is still shown. */
    @Override
    void stop(Thread running) {}

    @Override
    boolean needsFailure() {
        return true;
    }

    @Override
    ExitCode run(LoadedTest loaded) throws IOException {
        TestPlan plan = loaded.test().plan();
        // Every trial changes the conditions of a limit, so a flag that also does is no reason to drop it.
        ShrinkOptions options = shrinking
                .options(plan.clock())
                .withCriterion(shrinking.criterion(plan.clock()).withJudge(run -> kind(run, loaded.allExpectations())))
                .savingTo(scenarioOut);
        ShrinkResult result;
        List<ShrinkResult.Shrunk> others = List.of();
        try (ShrinkProgress progress = new ShrinkProgress(terminal(), this::isStopped)) {
            result = Shrinker.shrink(plan, loaded.test().scenario(), options, progress);
            if (result instanceof ShrinkResult.Shrunk first) {
                others = Shrinker.shrinkOthers(
                        plan,
                        loaded.test().scenario(),
                        options,
                        progress,
                        first,
                        first.kind().signatures());
            }
        }
        if (format.isJson()) {
            VerdictJson.print(toJson(result, others), out());
        } else if (result instanceof ShrinkResult.Shrunk shrunk) {
            print(shrunk, others);
        } else if (loaded.earlier().flatMap(EarlierResult::status).equals(Optional.of(CellStatus.UNKNOWN))) {
            new VerdictScreen(terminal())
                    .text("The stored test had no verdict, and this run shows no anomaly, crash or hang"
                            + " that could be shrunk. Replay it to see why.");
        } else {
            new ShrinkSummary(new VerdictScreen(terminal()))
                    .printNoFailure(plan, loaded.earlier().isPresent());
        }
        return result instanceof ShrinkResult.Shrunk ? ExitCode.MET : ExitCode.NOT_JUDGED;
    }

    private void print(ShrinkResult.Shrunk shrunk, List<ShrinkResult.Shrunk> others) throws IOException {
        VerdictScreen screen = new VerdictScreen(terminal());
        ShrinkSummary summary = new ShrinkSummary(screen);
        Path here = Path.of("").toAbsolutePath();
        summary.print(shrunk, scenarioOut, here);
        summary.printOthers(others, scenarioOut, here);
        if (missedLimits.contains(shrunk.kind())) {
            String doubt =
                    "The limit is meant for the whole test, and a correct node may also miss it in a smaller one."
                            + " A replay judges no limits, so check your fix with the original test.";
            terminal().text(doubt, Style.DOUBTFUL);
        }
        screen.next(NextStep.of("replay", scenarioOut));
    }

    private ObjectNode toJson(ShrinkResult result, List<ShrinkResult.Shrunk> others) throws IOException {
        ObjectNode json = Json.object().put("fails", result instanceof ShrinkResult.Shrunk);
        if (result instanceof ShrinkResult.Shrunk shrunk) {
            describe(shrunk, scenarioOut, json.put("failure", shrunk.kind().toString()));
        }
        for (int i = 0; i < others.size(); i++) {
            ObjectNode other = json.withArray("others")
                    .addObject()
                    .put("failure", others.get(i).kind().signature().toString());
            describe(others.get(i), Shrinker.fileOfOther(scenarioOut, i), other);
        }
        return json;
    }

    private static void describe(ShrinkResult.Shrunk shrunk, Path file, ObjectNode json) throws IOException {
        json.put("scenario", file.toString())
                .put("picture", shrunk.draw(file).toString())
                .put("ops", shrunk.smallest().ops())
                .put("faults", shrunk.smallest().faults())
                .put("smaller", shrunk.isSmaller())
                .put("trials", shrunk.trials())
                .put("complete", shrunk.isComplete());
    }

    /** How a run fails, whichever verdict its cell expects, or else the first limit of the cell that it misses. */
    private FailureKind kind(TestResult run, List<Expectation> expectations) {
        FailureKind found = FailureKind.of(run);
        if (found.isFailure()) {
            return found;
        }
        FailureKind missed = Grading.of(expectations, CellResult.of(run)).failure();
        missedLimits.add(missed);
        return missed;
    }
}
