package dev.glomers.runner.cli.run;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.process.program.ShellSecrets;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.checkers.text.Secret;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.RecordChanges;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.cli.common.ArchiveCommand;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.run.RunOptions;
import dev.glomers.runner.run.identity.KnownResults;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Asks for the stored tests of a run again, and perhaps for more repeats of them.
 *
 * @param repeats the number that the configurations should at least have
 * @param growing says which tests belong to these configurations
 */
public record StoredRunRequest(Path run, int repeats, Predicate<Cell> growing) {
    /** Says why a run cannot go on. Its message is a clause, or several lines. */
    public static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        private final transient Optional<RecordChanges> changes;

        private Refusal(String why, Optional<RecordChanges> changes) {
            super(why);
            this.changes = changes;
        }

        /** Empty if the tests could not even be read. */
        Optional<RecordChanges> changes() {
            return changes;
        }
    }

    /** Runs the tests that are missing, and prints only errors. */
    public ExitCode completeQuietly(ArchiveCommand command) throws Refusal, InterruptedException {
        return complete(command, new RunOptions(), RunView.quiet(command, ResolvedTests.outputsOf(run)));
    }

    /** @param options those of the command line, of which only the jobs and the retries count */
    ExitCode complete(ArchiveCommand command, RunOptions options, RunView view) throws Refusal, InterruptedException {
        RunManifest manifest = Archive.manifest(run);
        // Which values are masked decides how a plan is recorded.
        ShellSecrets.noteCommandLine(manifest.argv().stream()
                .map(Secrets::reveal)
                .filter(word -> !Secret.REFERENCE.matcher(word).find())
                .toList());
        if (repeats > 1 && manifest.shard() != null) {
            throw new Refusal(
                    "it is a shard, and further repeats would divide the tests differently", Optional.empty());
        }
        Archive archive = Archive.around(run);
        KnownResults known = new FreshOption().in(archive);
        ResolvedTests.Read stored;
        try (NodeBuilds builds = command.newBuilds(message -> view.err().println(Terminal.multiline(message)))) {
            stored = ResolvedTests.readAndBuild(run, builds);
        } catch (UserError | InvalidTestException e) {
            throw new Refusal(String.valueOf(e.getMessage()), Optional.empty());
        }
        ResolvedTests resolved = stored.resolved();
        // Whoever asks for a number of repeats wants no others.
        ResolvedTests.Origin origin = repeats > 1 ? resolved.origin().withGrowing(List.of()) : resolved.origin();
        Experiment all =
                stored.experiment().only(origin.withRepeats(stored.experiment().cells(), growing, repeats));
        try (EngineChoice.Chosen chosen = EngineChoice.of(resolved.engine(), command.spec())
                .choose(all, archive.folder(), StoreDetail.FEW_IF_VALID)) {
            Set<String> ofShard = manifest.plannedIds();
            Experiment own = all.only(all.cells().stream()
                    .filter(cell -> manifest.shard() == null || ofShard.contains(cell.id()))
                    .toList());
            NewRun planned =
                    new NewRun(own, manifest.shard(), chosen, manifest.seed(), "", ProcessArguments.get(), origin);
            view.terminal().text(planned.part().describe(chosen));
            try (RunSession session =
                    new RunSession(planned, resolved.options().addedTo(options).reusing(known), archive, view)) {
                RecordChanges changes = session.changesSince(run, true);
                if (!changes.isEmpty()) {
                    throw new Refusal(changes.text(), Optional.of(changes));
                }
                return session.complete(session.open(Optional.of(run)));
            }
        }
    }
}
