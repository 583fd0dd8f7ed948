package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.CiOption;
import dev.glomers.runner.cli.common.CommandErrors;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.summary.RunScreen;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.Timing;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Shows a run while its tests run, and at its end.
 *
 * @param outputs the flags that the run stores
 * @param isQuiet whether the caller shows the outcome instead, whatever these flags say
 */
record RunView(
        Terminal terminal, PrintWriter out, PrintWriter err, RunOutputs outputs, boolean isQuiet, QuickShrink shrink) {
    /** Nobody reads text if a program reads the progress. */
    static RunView of(GlomersCommand command, Terminal terminal, RunOutputs outputs) {
        return new RunView(
                outputs.isJson() ? unseen() : terminal,
                command.out(),
                command.err(),
                outputs,
                false,
                new QuickShrink());
    }

    static RunView quiet(GlomersCommand command, RunOutputs outputs) {
        return new RunView(unseen(), command.out(), command.err(), outputs, true, new QuickShrink());
    }

    /** Shows only the builds and the progress. */
    RunView withoutEnd() {
        return new RunView(terminal, out, err, outputs, true, shrink);
    }

    static Terminal unseen() {
        return Terminal.plain(new PrintWriter(Writer.nullWriter()));
    }

    boolean isVerbose() {
        return outputs.isVerbose();
    }

    void writeForCi(Run run) {
        if (!isQuiet) {
            CiOption.of(outputs.junit(), outputs.summary()).write(run);
        }
    }

    /** A build that fails makes its node differ from the recorded one, or gives its tests that status. */
    void announceBuild(RunEvent event) {
        if (event instanceof RunEvent.BuildBegan began) {
            terminal.text("Building " + began.node() + ": " + began.build());
        }
    }

    ProgressOption.Progress progress(List<Cell> left, Engine engine, OptionalInt jobs) {
        if (outputs.isJson() && !isQuiet) {
            return new ProgressOption.JsonProgress(out);
        }
        Map<String, Duration> estimates = new LinkedHashMap<>();
        left.forEach(cell -> estimates.put(cell.id(), Timing.estimate(cell, engine)));
        return new TextProgress(
                terminal, new TimeLeft(estimates, Timing.estimate(left, engine, jobs)), isVerbose(), left);
    }

    void stop() {
        shrink.stop();
    }

    ExitCode showFailure(RuntimeException failure, RunWriter run) {
        ExitCode exitCode = CommandErrors.print(failure, err);
        boolean isComplete = Archive.cellsLeft(run.directory(), run.manifest()) == 0;
        err.println("The finished tests are in " + run.directory() + "; "
                + (isComplete ? "write their report with glomers report" : "--resume runs the others"));
        return exitCode;
    }

    /** @param seeds says how many Glomers has chosen */
    void showEnd(OpenRun.Reported ended, RunOptions options, Optional<String> seeds) {
        if (isQuiet || outputs.isJson()) {
            return;
        }
        Run run = ended.run();
        RunScreen screen = new RunScreen(terminal, run);
        if (isVerbose()) {
            screen.printVerbose();
        } else {
            screen.print(
                    outputs.leavesFailures()
                            ? Optional.empty()
                            : shrink.firstFailureOf(run, terminal, options.known()));
        }
        if (options.runsTwice()) {
            screen.printSecondRuns();
        }
        seeds.ifPresent(terminal::text);
        terminal.println("Report: " + ended.report());
        if (isVerbose()) {
            terminal.println("All runs: " + ended.index());
        }
        screen.printNextStep();
    }
}
