package dev.glomers.runner.archive;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * One run of an experiment, as it was read from the archive.
 *
 * @param directory {@code results/<experiment>/<run-id>}
 * @param cells in planned order; those without a cell.json are {@link CellStatus#NOT_RUN}
 */
public record Run(Path directory, RunManifest manifest, List<CellRecord> cells) {
    /** The worst outcome that counts. A broken program fails the run, whatever its tests say. */
    public Outcome outcome() {
        if (ProgramFates.of(this).failure().isPresent()) {
            return Outcome.FAILED;
        }
        // A student may leave out a challenge, but a run in which nothing was tested has not passed.
        boolean isTested = manifest.shard() != null
                || cells.stream().anyMatch(cell -> cell.status().isStarted());
        return Outcome.worst(Stream.concat(
                        Stream.of(isTested ? Outcome.PASSED : Outcome.UNDECIDED),
                        cells.stream().map(Run::countedAs))
                .toList());
    }

    /** A test without expectations accepts any verdict, so it cannot fail the run. But it must have run to its end. */
    private static Outcome countedAs(CellRecord cell) {
        if (cell.grade() != Grade.NONE || cell.outcome() == Outcome.UNFINISHED) {
            return cell.outcome();
        }
        return switch (cell.status()) {
            case NOT_RUN, NOT_BUILT, UNREADABLE, TIMED_OUT, OUT_OF_MEMORY -> Outcome.UNDECIDED;
            case VALID, INVALID, UNKNOWN, HUNG, CRASHED, NOT_HANDED_IN -> Outcome.PASSED;
        };
    }

    /** The number of tests with this outcome. A run that has failed can also have unfinished ones. */
    public long count(Outcome outcome) {
        return cells.stream().filter(cell -> cell.outcome() == outcome).count();
    }

    /** The number of tests that have passed by meeting expectations. */
    public long met() {
        return cells.stream()
                .filter(cell -> cell.grade() == Grade.MET && cell.outcome() == Outcome.PASSED)
                .count();
    }
}
