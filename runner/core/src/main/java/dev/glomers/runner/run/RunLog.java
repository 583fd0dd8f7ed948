package dev.glomers.runner.run;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunWriter;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes {@code run.log}, with a line for each event of a run. */
public record RunLog(RunWriter writer, Clock clock) implements Consumer<RunEvent> {
    @Override
    public void accept(RunEvent event) {
        if (!(event instanceof RunEvent.CellRunning running) || running.isForLogs()) {
            writer.log(clock.instant(), text(event));
        }
    }

    private String text(RunEvent event) {
        if (event instanceof RunEvent.RunBegan run) {
            RunManifest manifest = run.run();
            List<RunManifest.Resumption> resumptions = manifest.resumptions();
            boolean isResumed = !resumptions.isEmpty();
            List<String> argv =
                    isResumed ? resumptions.get(resumptions.size() - 1).argv() : manifest.argv();
            return "run %s: %s of %s tests, on %s (%s; %s); seed %s; %s"
                    .formatted(
                            isResumed ? "resumes" : "begins",
                            isResumed ? run.planned() - run.there() + " left" : "all",
                            run.planned(),
                            manifest.engine(),
                            manifest.harness(),
                            manifest.engineReason(),
                            manifest.seed(),
                            argv.isEmpty() ? "no command line" : "glomers " + ShellWords.join(argv));
        }
        if (event instanceof RunEvent.BuildBegan build) {
            return "build begins: " + build.node() + ": " + build.build();
        }
        if (event instanceof RunEvent.BuildSkipped skipped) {
            return skipped.warning();
        }
        if (event instanceof RunEvent.BuildEnded build) {
            return "build ends: %s: %s; took %s%s"
                    .formatted(
                            build.node(),
                            build.built() ? "built" : "not built: " + build.explanation(),
                            Timing.show(build.durationS()),
                            read(build.read()));
        }
        if (event instanceof RunEvent.CellBegan cell) {
            return "test begins: " + cell.cell() + ": " + ShellWords.join(cell.argv())
                    + cell.whyAgain().map("; "::concat).orElse("");
        }
        if (event instanceof RunEvent.CellRunning cell) {
            return "test runs: " + cell.cell() + ": " + cell.progress();
        }
        if (event instanceof RunEvent.RaceSearchBegan search) {
            return "search for races follows: " + search.cell() + "; its own test took "
                    + Timing.show(search.durationS());
        }
        if (event instanceof RunEvent.RaceSearchEnded search) {
            Double budget = search.budgetS();
            return "search for races ends: %s: %s checked in %s%s"
                    .formatted(
                            search.cell(),
                            Plural.of(search.preemptions(), "preemption"),
                            Timing.show(search.spentS()),
                            budget == null ? "" : " of a budget of " + Timing.show(budget));
        }
        if (event instanceof RunEvent.CellEnded cell) {
            String grade = cell.grade() == Grade.NONE
                    ? ""
                    : ", expectations " + cell.grade().label();
            String outcome = cell.cell() + ": " + cell.status().label() + grade
                    + (cell.explanation().isEmpty() ? "" : ": " + inRun(Sentences.onOneLine(cell.explanation())));
            if (cell.retryReason().isEmpty()) {
                return "test ends: " + outcome + "; took " + Timing.show(cell.durationS()) + read(cell.read());
            }
            return cell.grade() == Grade.DISTURBED
                    ? "try " + cell.tries() + " was disturbed: " + outcome + "; " + cell.retryReason()
                    : "try " + cell.tries() + " failed: " + outcome + read(cell.read());
        }
        if (event instanceof RunEvent.RepeatsAdded added) {
            return "repeats added: %s in %s; %s tests in all"
                    .formatted(added.repeats(), Plural.of(added.configurations(), "configuration"), added.planned());
        }
        RunEvent.RunEnded run = (RunEvent.RunEnded) event;
        return "run %s: %s met, %s missed%s, %s not run"
                .formatted(
                        run.stopped() ? "was stopped" : "ends",
                        run.met(),
                        run.missed(),
                        run.disturbed() == 0 ? "" : ", " + run.disturbed() + " disturbed",
                        run.notRun());
    }

    private String read(@Nullable String file) {
        return file == null ? "" : "; read " + inRun(file);
    }

    /** With paths that start in the run's directory, where the log is. */
    private String inRun(String text) {
        return text.replace(writer.directory() + "/", "");
    }
}
