package dev.glomers.runner.run;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.engine.HarnessOutcome;
import dev.glomers.runner.experiment.Cell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.file.PathUtils;

/**
 * The tries of a cell so far. Its test runs again only for reasons for which the nodes are not to blame: if the schedule
 * gave a fault no chance, or after a {@linkplain CellTry#isMishap mishap}.
 *
 * @param best the try that says most about the nodes, and so becomes the cell's result
 * @param withoutFault in how many tries a fault had no chance
 */
record CellTries(CellTry best, CellTry last, int withoutFault) {
    /**
     * How often a cell may run before its faults have hit a node. On two nodes, a partition of Maelstrom misses in one
     * test of three.
     */
    private static final int MAX_WITHOUT_FAULT = 10;

    /** Runs all tries. Afterwards, the cell's directory has the files of the best one, and {@code tries/} those of the others. */
    static CellTries run(RunContext context, Cell cell, PreparedTest task, HarnessTurns.Turn turn)
            throws InterruptedException, IOException {
        RunOptions.Retries retries = context.options().retries();
        CellTry first = CellTry.run(context, cell, task, 1, turn);
        CellTries tries = new CellTries(first, first, countWithoutFault(first));
        for (Optional<PreparedTest> next = tries.next(retries); next.isPresent(); next = tries.next(retries)) {
            setAside(context, tries.last);
            Path kept = RunWriter.tryFolder(context.directoryOf(cell), tries.count());
            context.events().accept(new RunEvent.CellEnded(tries.last.record(), kept, tries.last.problem()));
            awaitTurn(context, tries.last, turn);
            tries = tries.with(CellTry.run(context, cell, next.get(), tries.count() + 1, turn));
        }
        if (tries.best.number() < tries.count()) {
            setAside(context, tries.last);
            restore(context, tries.best);
        }
        return tries;
    }

    /** The same tries, with another test as their result. */
    CellTries decidedBy(GradedTest test) {
        return new CellTries(new CellTry(best.record(), test, best.quality(), best.problem()), last, withoutFault);
    }

    int count() {
        return last.number();
    }

    boolean hasEngineFailedForGood() {
        return last.test().outcome() instanceof HarnessOutcome.Failed failed && failed.isForGood();
    }

    /** Says which try is the result. Empty if it is the last, and the others were only repeated because a fault had no chance. */
    Optional<String> remark() {
        if (best.number() < count()) {
            return Optional.of(
                    "This is try %s of %s, which says more about the nodes than the later ones; tries/ has them all."
                            .formatted(best.number(), count()));
        }
        if (withoutFault >= count() - 1) {
            return Optional.empty();
        }
        return Optional.of(
                "This is try %s. Earlier ones crashed or were disturbed; tries/ has them.".formatted(count()));
    }

    private CellTries with(CellTry next) {
        CellTry better = next.quality().replaces(best.quality()) ? next : best;
        return new CellTries(better, next, withoutFault + countWithoutFault(next));
    }

    private static int countWithoutFault(CellTry ended) {
        return ended.quality() == AttemptQuality.WITHOUT_FAULT ? 1 : 0;
    }

    /** What to run next, if anything: the same again if the harness failed, or the next seed if a fault had no chance. */
    private Optional<PreparedTest> next(RunOptions.Retries retries) {
        PreparedTest task = last.test().task();
        if (last.quality() == AttemptQuality.WITHOUT_FAULT) {
            return withoutFault < MAX_WITHOUT_FAULT ? CellTask.next(last.test().cell(), task) : Optional.empty();
        }
        int failures = count() - withoutFault;
        return last.isMishap() && failures <= retries.count() ? Optional.of(task) : Optional.empty();
    }

    /** An engine that has failed first gets time to recover, and a disturbed cell waits until it can run alone. */
    private static void awaitTurn(RunContext context, CellTry previous, HarnessTurns.Turn turn)
            throws InterruptedException {
        if (previous.quality() == AttemptQuality.NONE) {
            long millis =
                    context.options().retries().pauseAfter(previous.number()).toMillis();
            context.stopSwitch().get(() -> {
                Thread.sleep(millis);
                return millis;
            });
        }
        if (previous.record().grade() == Grade.DISTURBED) {
            turn.runExclusively();
        }
        context.stopSwitch().get(turn::begin);
    }

    private static void setAside(RunContext context, CellTry ended) {
        context.writer().keepTry(ended.record(), ended.test().result().detail());
    }

    /** Copies the files of an earlier try to the cell's directory, because that try is the result. */
    private static void restore(RunContext context, CellTry earlier) throws IOException {
        Path directory = context.writer().cellDirectory(earlier.record().id());
        for (String name : WatchedTest.KEPT_FILES) {
            Path kept = RunWriter.tryFolder(directory, earlier.number()).resolve(name);
            if (Files.isDirectory(kept)) {
                PathUtils.copyDirectory(kept, directory.resolve(name), LinkOption.NOFOLLOW_LINKS);
            } else if (Files.exists(kept)) {
                Files.copy(kept, directory.resolve(name));
            }
        }
    }
}
