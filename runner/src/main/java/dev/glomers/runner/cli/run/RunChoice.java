package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Identity;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.cli.common.ConfirmOption;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the archived run that {@code glomers run} continues, if any. */
record RunChoice(Archive archive, RunManifest planned, Continuation continuation) {
    /** @throws UserError if the run cannot go on */
    Path of(RunExtension extension) {
        Path run = extension.directory();
        List<String> differences = continuation.differences(run, true);
        if (differences.isEmpty()) {
            return run;
        }
        throw extension.isForComparison()
                ? new UserError(Identity.lines(differences).replace("\n    ", "\n"))
                : ResumeOption.differs("run", run, differences);
    }

    /** @param addsRepeats whether the command line has {@code --repeats}, with which a finished run can go on too */
    Optional<Path> of(ResumeOption resume, boolean addsRepeats) {
        Optional<Path> growing = resume.meant(candidates(Optional.empty()))
                .filter(run ->
                        addsRepeats && IfReadable.get(() -> lacksTests(run)).orElse(false));
        return resume.choose(candidates(growing));
    }

    private boolean lacksTests(Path run) {
        return Archive.manifest(run).plan().size() < planned.plan().size();
    }

    private ResumeOption.Candidates candidates(Optional<Path> growing) {
        return new ResumeOption.Candidates(
                "run",
                planned.experiment(),
                archive.runsOf(planned.experiment()),
                archive::run,
                run -> growing.equals(Optional.of(run)) || isUnfinished(run),
                run -> continuation.differences(run, growing.equals(Optional.of(run))));
    }

    private static boolean isUnfinished(Path run) {
        return Archive.isUnfinished(run, Archive.manifest(run));
    }

    /** Asks whether to resume the newest run with the same plan, if it is unfinished. Older ones don't matter any more. */
    Optional<Path> offered(GlomersCommand command) {
        Optional<Path> newest = archive.runsOf(planned.experiment()).stream()
                .filter(run ->
                        IfReadable.get(() -> continuation.hasSamePlan(run)).orElse(false))
                .filter(run -> !Archive.isBeingWritten(run))
                .findFirst()
                .filter(run -> isUnfinished(run) && !continuation.hasChangedWithoutBuild(run));
        if (newest.isEmpty()) {
            return newest;
        }
        Path run = newest.get();
        String state = run + " is unfinished: " + Archive.cellsLeft(run, planned) + " of "
                + planned.plan().size() + " tests are left";
        if (!command.terminal().isInteractive()) {
            command.printAside(state + "; --resume resumes it");
            return Optional.empty();
        }
        if (!ConfirmOption.isNotDenied(
                state + ". Resume it?", command.terminal().out())) {
            return Optional.empty();
        }
        List<String> differences = continuation.differences(run, false);
        if (!differences.isEmpty()) {
            command.printAside("Starting a new run, because of a change:\n    " + Identity.lines(differences));
        }
        return newest.filter(same -> differences.isEmpty());
    }
}
