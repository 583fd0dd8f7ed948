package dev.glomers.runner.cli.run;

import dev.glomers.bench.cli.common.HelpHeading;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.RecordChanges;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.report.format.ProvenanceLines;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Stack;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

@HelpHeading("Sharding and resuming")
final class ResumeOption {
    private static final String NEWEST = "newest";
    private static final String AUTO = "auto";

    /** Nobody expects a command to continue a run after which so many others have come. */
    private static final int MAX_LATER_RUNS = 20;

    @Option(
            names = "--resume",
            paramLabel = "RUN",
            arity = "0..1",
            parameterConsumer = RunOrNothing.class,
            description = "Resume the unfinished run or hunt RUN, or the newest one of this experiment. Finished"
                    + " tests do not run again, unless their engine had failed or their search for races was cut short. `--resume=auto` starts anew"
                    + " if there is nothing to resume, which suits schedulers that repeat a command. Default: the"
                    + " same command resumes an interrupted run if nothing has changed, but no hunt.")
    private @Nullable String wanted;

    /** Takes the next argument as RUN unless it is an option or the experiment. */
    static final class RunOrNothing implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> arguments, ArgSpec option, CommandSpec command) {
            boolean isRun = !arguments.isEmpty()
                    && !arguments.peek().startsWith("-")
                    && !ExperimentArgument.matches(arguments.peek());
            option.setValue(isRun ? arguments.pop() : NEWEST);
        }
    }

    /** The runs or hunts that might be resumed, and how one differs from what would start now. */
    record Candidates(
            String kind,
            String experiment,
            List<Path> newestFirst,
            Function<String, Optional<Path>> byName,
            Predicate<Path> isUnfinished,
            Function<Path, RecordChanges> differences) {
        /** Whether a directory can be read and could be resumed now. */
        boolean isSame(Path directory) {
            return IfReadable.get(() -> differences.apply(directory))
                    .filter(RecordChanges::isEmpty)
                    .isPresent();
        }

        /** Returns the directory, or throws a {@link UserError} that names its differences. */
        private Path requireSame(Path directory) {
            RecordChanges found = differences.apply(directory);
            if (!found.isEmpty()) {
                throw differs(kind, directory, found);
            }
            return directory;
        }

        private Optional<Path> find(String name) {
            return byName.apply(name).or(() -> byName.apply(experiment + "/" + name));
        }

        private Path named(String name) {
            return requireSame(find(name)
                    .orElseThrow(() -> UserError.badValue(
                            "--resume",
                            "\"" + name + "\", which is no " + kind + " in the archive",
                            "one that glomers list shows, or --resume alone for the newest")));
        }
    }

    static UserError differs(String kind, Path directory, RecordChanges changes) {
        boolean isUnknown = changes.hasGaps() || changes.lacksRawFiles();
        return new UserError("--resume: found " + directory
                + (isUnknown ? ", which may have begun with something else" : ", which began with something else")
                + "\n    " + changes.text() + "\n    "
                + (isUnknown ? "" : "undo the change, or ") + "start a new " + kind + " without --resume");
    }

    /** The newest run with the same tests and label, if it is unfinished and nothing has changed. Older ones don't matter any more. */
    static Optional<Path> interruptedRun(RunSession session, Archive archive, Consumer<String> remarks) {
        String label = ProvenanceLines.label(session.manifest().provenance());
        Optional<Path> newest = archive.runsOf(session.manifest().experiment()).stream()
                .limit(MAX_LATER_RUNS)
                .filter(run -> IfReadable.get(
                                () -> session.changesOfList(run, false).isEmpty())
                        .orElse(false))
                .filter(run -> !Archive.isBeingWritten(run))
                .findFirst()
                .filter(ResumeOption::isUnfinished)
                .filter(run ->
                        label.equals(ProvenanceLines.label(Archive.manifest(run).provenance())));
        if (newest.isEmpty()) {
            return newest;
        }
        RecordChanges changes = session.changesSince(newest.get(), false);
        if (changes.isEmpty()) {
            return newest;
        }
        remarks.accept(newest.get() + " is unfinished, but cannot go on: "
                + changes.lines().get(0));
        return Optional.empty();
    }

    private static boolean isUnfinished(Path run) {
        return Archive.isUnfinished(run, Archive.manifest(run));
    }

    /** @param addsRepeats whether the command line has {@code --repeats}, with which a finished run can go on too */
    Optional<Path> chooseRun(RunSession session, Archive archive, boolean addsRepeats) {
        int planned = session.manifest().plan().size();
        Optional<Path> growing = meant(runs(session, archive, Optional.empty()))
                .filter(run -> addsRepeats)
                .filter(run -> IfReadable.get(() -> Archive.manifest(run).plan().size() < planned)
                        .orElse(false));
        return choose(runs(session, archive, growing));
    }

    private static Candidates runs(RunSession session, Archive archive, Optional<Path> growing) {
        String experiment = session.manifest().experiment();
        return new Candidates(
                "run",
                experiment,
                archive.runsOf(experiment),
                archive::run,
                run -> growing.equals(Optional.of(run)) || isUnfinished(run),
                run -> session.changesSince(run, growing.equals(Optional.of(run))));
    }

    boolean isGiven() {
        return wanted != null;
    }

    /** The value RUN, if the user has written one. */
    Optional<String> name() {
        return Optional.ofNullable(wanted).filter(name -> !name.equals(NEWEST) && !name.equals(AUTO));
    }

    /** The run that is named or the newest, finished or not. A scheduler's {@code auto} means none in particular. */
    private Optional<Path> meant(Candidates candidates) {
        return NEWEST.equals(wanted) ? candidates.newestFirst().stream().findFirst() : name().flatMap(candidates::find);
    }

    /**
     * What to resume. Empty without the option, or if nothing is unfinished with {@code auto}; else that is a
     * {@link UserError}.
     */
    Optional<Path> choose(Candidates candidates) {
        if (wanted == null) {
            return Optional.empty();
        }
        if (name().isPresent()) {
            return Optional.of(candidates.named(wanted));
        }
        List<Path> unfinished = candidates.newestFirst().stream()
                // glomers list reports those that can't be read.
                .filter(directory -> IfReadable.get(
                                () -> candidates.isUnfinished().test(directory))
                        .orElse(false))
                .toList();
        Optional<Path> same = unfinished.stream().filter(candidates::isSame).findFirst();
        if (same.isEmpty() && wanted.equals(NEWEST)) {
            throw unfinished.isEmpty()
                    ? new UserError(
                            "--resume: found no unfinished " + candidates.kind() + " of " + candidates.experiment()
                                    + "\n    start one without --resume; --resume=auto does that by itself"
                                    + (candidates.kind().equals("run")
                                            ? "\n    to add repeats to a finished one: glomers run --resume "
                                                    + candidates.experiment() + "/RUN-ID --repeats N"
                                            : ""))
                    : differs(
                            candidates.kind(),
                            unfinished.get(0),
                            candidates.differences().apply(unfinished.get(0)));
        }
        return same;
    }
}
