package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.cli.common.CiOption;
import dev.glomers.runner.cli.common.CommandErrors;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.summary.RunScreen;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.RunEvent;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.Timing;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Shows a run while its tests run, and at its end.
 *
 * @param jsonOut present if a program reads the progress
 * @param shrink present if the last screen may shrink the first failure
 */
record RunView(
        Terminal terminal,
        PrintWriter err,
        Optional<PrintWriter> jsonOut,
        boolean isVerbose,
        Optional<QuickShrink> shrink,
        CiOption ci) {
    /** For a run whose outcome its caller shows. */
    static RunView quiet(PrintWriter err) {
        return new RunView(
                Terminal.plain(new PrintWriter(Writer.nullWriter())),
                err,
                Optional.empty(),
                false,
                Optional.empty(),
                new CiOption());
    }

    /** A build that fails makes its node differ from the recorded one, or gives its tests that status. */
    void announceBuild(RunEvent event) {
        if (event instanceof RunEvent.BuildBegan began) {
            terminal.text("Building " + began.node() + ": " + began.build());
        }
    }

    ProgressOption.Progress progress(List<Cell> left, Engine engine, OptionalInt jobs) {
        if (jsonOut.isPresent()) {
            return new ProgressOption.JsonProgress(jsonOut.get());
        }
        Map<String, Duration> estimates = new LinkedHashMap<>();
        left.forEach(cell -> estimates.put(cell.id(), Timing.estimate(cell, engine)));
        return new TextProgress(
                terminal, new TimeLeft(estimates, Timing.estimate(left, engine, jobs)), isVerbose, left);
    }

    void stop() {
        shrink.ifPresent(QuickShrink::stop);
    }

    ExitCode showFailure(RuntimeException failure, RunWriter run) {
        ExitCode exitCode = CommandErrors.print(failure, err);
        boolean isComplete = Archive.cellsLeft(run.directory(), run.manifest()) == 0;
        err.println("The finished tests are in " + run.directory() + "; "
                + (isComplete ? "write their report with glomers report" : "--resume runs the others"));
        return exitCode;
    }

    void showEnd(Run run, RunOptions options, Path report, Path index) {
        RunScreen screen = new RunScreen(terminal, run);
        if (isVerbose) {
            screen.printVerbose();
        } else if (jsonOut.isEmpty()) {
            screen.print(shrink.flatMap(quick -> quick.firstFailureOf(run, terminal, options.known())));
        }
        if (options.runsTwice()) {
            screen.printSecondRuns();
        }
        terminal.println("Report: " + report);
        if (isVerbose) {
            terminal.println("All runs: " + index);
        }
        screen.printNextStep();
    }
}
