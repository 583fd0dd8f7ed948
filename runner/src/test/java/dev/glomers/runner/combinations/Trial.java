package dev.glomers.runner.combinations;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/** Tests one combination: first a whole run of the sound node, and then the steps of its {@link Way}. */
public final class Trial {
    /** A signal that came too late proves nothing, so the first command then starts again. */
    private static final int MAX_ATTEMPTS = 10;

    private final Combination combination;
    private final String image;
    private final Workspace workspace;
    private final Glomers glomers;
    private final ExperimentFile experiment;
    private final Outcome whole;
    private final Relations relations;
    private int archives;

    private Trial(Combination combination, String image, Workspace workspace, Glomers glomers)
            throws IOException, InterruptedException {
        this.combination = combination;
        this.image = image;
        this.workspace = workspace;
        this.glomers = glomers;
        this.experiment = new ExperimentFile(combination, workspace.home());
        this.whole = runWhole(combination.engine());
        this.relations = new Relations(combination, glomers, whole);
        relations.checkWhole(whole, combination.engine());
    }

    /** @param image the image for {@link Engine#MAELSTROM}, which needs Python */
    public static void check(Combination combination, String image, Path directory)
            throws IOException, InterruptedException {
        needs(Need.VIRTUAL_TIME, combination.form().program().need);
        Workspace workspace = new Workspace(directory);
        Glomers glomers = new Glomers(workspace);
        List<String> violations = new Trial(combination, image, workspace, glomers).violations();
        if (!violations.isEmpty()) {
            fail("-Dglomers.combination=%s (from seed %d) in %s\n- %s\n%s"
                    .formatted(
                            combination, Pairs.SEED, directory, String.join("\n- ", violations), glomers.transcript()));
        }
    }

    private List<String> violations() throws IOException, InterruptedException {
        if (combination.engine() != Engine.SIMULATOR) {
            relations.checkWhole(runWhole(Engine.SIMULATOR), Engine.SIMULATOR);
        }
        // If even the whole run fails, there is nothing to hold the others against.
        if (whole.exitCode() == 0 && !combination.isWholeAndSound()) {
            try {
                relations.checkLast(combination.way().carryOut(this));
            } catch (AssertionError e) {
                relations.violations().add(e.toString());
            }
        }
        return relations.violations();
    }

    private Outcome runWhole(Engine engine) throws IOException, InterruptedException {
        workspace.reset(combination.form());
        // The search is slow, and only a sound node has its rows compared in full.
        experiment.write(combination.searchesForRaces() && combination.defect() == Defect.SOUND);
        int repeats = combination.way().repeats();
        List<String> flags = repeats == 1 ? List.of() : List.of("--repeats", String.valueOf(repeats));
        return glomers.judge(workspace.home(), newArchive(), command(engine, flags), Interruption.UNINTERRUPTED);
    }

    /** Returns the flags that bring the combination's node back. */
    List<String> replaceNodeByFlags() throws IOException {
        Path other = workspace.outside("other-node");
        Workspace.writeScript(other, "exit 1\n");
        experiment.put("node", other.toString());
        return combination.form().flags();
    }

    /** Runs the first command on fresh files, up to the combination's interruption. */
    Outcome begin(List<String> flags) throws IOException, InterruptedException {
        Interruption interruption = combination.interruption();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Outcome outcome = attempt(flags);
            // A shard may get only the wrong configuration, and no search follows a test that has failed.
            boolean hasNothingToSearch = interruption == Interruption.IN_SEARCH
                    && combination.defect() == Defect.WRONG
                    && combination.way() == Way.SHARDED
                    && outcome.events().count("race-search-began") == 0;
            if (interruption == Interruption.UNINTERRUPTED || hasNothingToSearch) {
                return outcome;
            }
            if (outcome.isInterrupted() && interruption.cameInTime(outcome.events())) {
                checkUnfinished(outcome);
                return outcome;
            }
            assertTrue(
                    outcome.isInterrupted() || interruption.isDue(outcome.events(), workspace),
                    "The run never got " + interruption + ".");
        }
        return fail("No signal came in time for " + interruption + ".");
    }

    private Outcome attempt(List<String> flags) throws IOException, InterruptedException {
        workspace.reset(combination.form());
        experiment.write(combination.searchesForRaces());
        if (!combination.defect().isEdit()) {
            combination.defect().plant(combination, workspace);
        }
        if (combination.interruption() == Interruption.IN_BUILD) {
            workspace.closeGate();
        }
        try {
            // This archive is in its usual place, beside the node.
            return glomers.judge(
                    workspace.home(),
                    workspace.home().resolve("results"),
                    command(combination.engine(), flags),
                    combination.interruption());
        } finally {
            workspace.openGate();
        }
    }

    /** Makes the changes that come between the two halves. */
    void changeFiles() throws IOException, InterruptedException {
        workspace.addUnrelatedFiles(combination.form());
        if (combination.defect().isEdit()) {
            combination.defect().plant(combination, workspace);
        }
    }

    /** Resumes the first command, which had these flags, if it was interrupted. */
    Outcome finish(Outcome first, List<String> flags) throws IOException, InterruptedException {
        if (!first.isInterrupted()) {
            return first;
        }
        changeFiles();
        return resume(first, flags, List.of());
    }

    /** A refusal costs little and changes nothing, so after an edit each other form of {@code --resume} has to refuse too. */
    Outcome resume(Outcome first, List<String> flags, List<String> added) throws IOException, InterruptedException {
        Outcome outcome = resume(combination.resumption(), first, flags, added);
        for (Resumption other : EnumSet.complementOf(EnumSet.of(Resumption.NOT_RESUMED, combination.resumption()))) {
            if (outcome.isRefusal() && combination.defect().isEdit()) {
                outcome = resume(other, first, flags, added);
            }
        }
        return outcome;
    }

    private Outcome resume(Resumption resumption, Outcome first, List<String> flags, List<String> added)
            throws IOException, InterruptedException {
        List<String> command = command(combination.engine(), flags);
        Optional<Path> run = first.run();
        if (run.isEmpty()) {
            // A build may come before the run is stored, and then the user can only begin again.
            List<String> again = Stream.concat(command.stream(), added.stream()).toList();
            return glomers.judge(workspace.home(), first.archive(), again, Interruption.UNINTERRUPTED);
        }
        List<String> words = new ArrayList<>(resumption.words(command, run.get()));
        words.addAll(added);
        return glomers.judge(resumption.directory(workspace), first.archive(), words, Interruption.UNINTERRUPTED);
    }

    /** Runs the experiment into the archive of an earlier run, which is then deleted, since the new one has to be whole without it. */
    Outcome runAgain(Outcome earlier) throws IOException, InterruptedException {
        Path earlierRun = earlier.run().orElseThrow();
        Outcome outcome = glomers.judge(
                workspace.home(),
                earlier.archive(),
                command(combination.engine(), List.of()),
                Interruption.UNINTERRUPTED);
        PathUtils.deleteDirectory(earlierRun);
        relations.checkReuse(outcome);
        return outcome;
    }

    /** Runs the experiment into an archive of its own, as another machine would. */
    Outcome runElsewhere(List<String> flags) throws IOException, InterruptedException {
        return glomers.judge(
                workspace.home(), newArchive(), command(combination.engine(), flags), Interruption.UNINTERRUPTED);
    }

    Outcome merge(Outcome first, Outcome second) throws IOException, InterruptedException {
        List<String> words =
                List.of("merge", first.archive().toString(), second.archive().toString());
        return glomers.judge(workspace.home(), newArchive(), words, Interruption.UNINTERRUPTED);
    }

    void checkUnfinished(Outcome outcome) throws IOException, InterruptedException {
        relations.checkUnfinished(outcome);
    }

    private List<String> command(Engine engine, List<String> flags) {
        return Stream.of(List.of("run", ExperimentFile.NAME), engine.flags(image), flags)
                .flatMap(List::stream)
                .toList();
    }

    private Path newArchive() {
        return workspace.outside("archive-" + ++archives);
    }
}
