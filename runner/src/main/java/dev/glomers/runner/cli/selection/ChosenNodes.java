package dev.glomers.runner.cli.selection;

import dev.glomers.checkers.text.Secrets;
import dev.glomers.runner.archive.AtomicFile;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.experiment.OwnNodes;
import java.util.Optional;

/**
 * What {@code --node} makes of an experiment for a run.
 *
 * @param fates of the programs in the directories that it names
 * @param kept the text of an experiment with the same choice, if programs were chosen
 */
public record ChosenNodes(OwnNodes own, ProgramFates fates, Optional<String> kept) {
    public void archiveIn(RunWriter run) {
        fates.addTo(run);
        kept.ifPresent(text -> AtomicFile.write(run.directory().resolve(ProgramFates.EXPERIMENT), Secrets.mask(text)));
    }
}
