package dev.glomers.runner.report.command;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.runner.archive.PackedCells;
import dev.glomers.runner.archive.Run;
import java.util.List;
import java.util.Optional;

/** The command that adds repeats to an archived run. */
public final class MoreRepeats {
    private MoreRepeats() {}

    /**
     * Returns the command that gives each configuration this many repeats in all. Empty if the run cannot grow, such as
     * a shard, a published run or one from another machine.
     */
    public static Optional<String> command(Run run, int repeats) {
        RunInvocation start = new RunInvocation(run.manifest(), run.directory());
        if (!run.manifest().canGrow() || PackedCells.areIn(run.directory())) {
            return Optional.empty();
        }
        return start.folder().map(folder -> {
            String directory =
                    Launchers.argument(folder, run.directory().toAbsolutePath().normalize());
            List<String> words = List.of("run", "--resume", directory, "--repeats", Integer.toString(repeats));
            return start.enter() + TestHints.glomers(start.folder(), words);
        });
    }
}
