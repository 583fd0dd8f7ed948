package dev.glomers.bench.cli.common;

import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.ShrinkListener;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.result.FailureKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Prints the progress and the result of shrinking. Each command adds the commands that its users can run next. */
public final class ShrinkSummary implements ShrinkListener {
    /** A longer scenario would push the rest of the result off the screen. */
    private static final int MAX_LINES = 60;

    private final Screen screen;
    private String shownSize = "";

    public ShrinkSummary(Screen screen) {
        this.screen = screen;
    }

    @Override
    public void failed(FailureKind kind, ScenarioRun original) {
        screen.text(shownSize.isEmpty() ? "Fails: " + kind : "Also fails: " + kind.signature());
        shownSize = "";
        smaller(original);
    }

    @Override
    public void beginsOther(Path file) {
        ScenarioOut.checked(file);
    }

    @Override
    public void smaller(ScenarioRun run) {
        // Many steps only simplify times and messages.
        if (!run.size().equals(shownSize)) {
            shownSize = run.size();
            screen.listing(shownSize);
        }
    }

    /**
     * Prints the smallest scenario, and draws it.
     *
     * @param directory the working directory of the user
     */
    public void print(ShrinkResult.Shrunk shrunk, Path file, Path directory) throws IOException {
        ScenarioRun smallest = shrunk.smallest();
        screen.blankLine();
        screen.text(shrunk.summary());
        if (shrunk.trials() == 0) {
            shrunk.causes().forEach(screen::text);
        }
        if (!shrunk.isComplete()) {
            screen.text("The search ended early. To continue it, shrink the scenario.");
        }
        if (shrunk.reruns() == 0 && smallest.plan().hasServers()) {
            screen.text(
                    "The scenario is not confirmed, and trials give servers little time to settle. Replay it to be sure.");
        }
        if (shrunk.failedReruns() < shrunk.reruns()) {
            screen.text(
                    "It does not always fail: " + shrunk.failedReruns() + " of " + shrunk.reruns() + " more runs did.");
        }
        String text = smallest.text(file);
        if (text.lines().count() > MAX_LINES) {
            // The plan of a system with several services is long, and the user knows it.
            text = smallest.scenario().text();
        }
        if (text.lines().count() <= MAX_LINES) {
            screen.blankLine();
            screen.listing(text);
            screen.blankLine();
        }
        printFiles(shrunk, file, directory);
    }

    private void printFiles(ShrinkResult.Shrunk shrunk, Path file, Path directory) throws IOException {
        shrunk.preemptions().forEach(screen::text);
        screen.text("Scenario: " + Launchers.argument(directory, file));
        screen.text("Look at it: " + Launchers.argument(directory, shrunk.draw(file)));
    }

    /** Names the scenarios of the test's {@linkplain Shrinker#shrinkOthers other failures}, and draws them. */
    public void printOthers(List<ShrinkResult.Shrunk> others, Path firstFile, Path directory) throws IOException {
        for (int i = 0; i < others.size(); i++) {
            ShrinkResult.Shrunk other = others.get(i);
            Path file = Shrinker.fileOfOther(firstFile, i);
            screen.blankLine();
            screen.text("Another failure of the test shrinks to "
                    + other.smallest().size() + ": " + other.kind().signature());
            printFiles(other, file, directory);
        }
    }

    /** @param isStored whether the test was loaded from the files of an earlier run */
    public void printNoFailure(TestPlan plan, boolean isStored) {
        screen.blankLine();
        screen.text("This test does not fail with --seed " + plan.seed() + ", so there is nothing to shrink.");
        if (plan.clock() == TestPlan.Clock.REAL) {
            screen.text("On the real clock, a test may fail only occasionally. --fails 1/9 runs each candidate more"
                    + " often.");
        } else if (isStored) {
            screen.text("If it failed before, replay it to see whether it still does what the stored test did.");
        } else {
            screen.text("Pass the node, the flags and the --seed of a test that fails. glomers hunt searches for one.");
        }
    }
}
