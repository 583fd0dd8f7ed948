package dev.glomers.runner.engine.store;

import dev.glomers.bench.cli.screen.ExitCodes;
import dev.glomers.bench.jepsen.StoredRun;
import dev.glomers.bench.jepsen.TestContext;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Cut;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.archive.results.HarnessFailure;
import dev.glomers.runner.archive.results.HarnessFailure.Blame;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Decides whether a harness in another process has failed, or has left a test with a result of its own. It returns a
 * result even if files are missing or damaged.
 */
public final class StoreReader {
    private static final int MAX_ARGUMENT_PROBLEM = 300;

    private final StoredRun run;

    public StoreReader(Optional<Path> store, Path console) {
        this(store, console, TestContext.NONE);
    }

    public StoreReader(Optional<Path> store, Path console, TestContext context) {
        this.run = new StoredRun(store, console, context);
    }

    /** Empty if it can't be read. */
    public Optional<History> history() {
        return run.history();
    }

    /** Adds the diagram of the messages to a store that has none. */
    public void drawMessages() {
        run.drawMessages();
    }

    /** For a test that was killed at its time limit. */
    public CellResult timedOut(String explanation) {
        // Threads of the harness may wait forever for one that ended without memory.
        if (run.isOutOfMemory()) {
            return ranOutOfHeap();
        }
        String waiting = run.waitingForNodes();
        Blame blame = waiting.isEmpty() ? Blame.OPEN : Blame.NODES;
        return unchecked().with(new HarnessFailure(CellStatus.TIMED_OUT, waiting + explanation, blame));
    }

    /** For a test in which the harness or a node was killed because memory was short. */
    public CellResult outOfMemory(String whatHappened) {
        String explanation = "Out of memory: " + whatHappened + ".";
        return unchecked().with(new HarnessFailure(CellStatus.OUT_OF_MEMORY, explanation, Blame.MACHINE));
    }

    public CellResult read(int exitCode) {
        if (exitCode == ExitCodes.BAD_ARGUMENTS) {
            String why = Cut.at(run.firstWords().orElse("bad arguments"), MAX_ARGUMENT_PROBLEM);
            return unchecked().with(HarnessFailure.refusal(why));
        }
        boolean isVerdict =
                exitCode == ExitCodes.VALID || exitCode == ExitCodes.INVALID || exitCode == ExitCodes.UNKNOWN;

        // A JVM without memory can also end with the exit code of an invalid test.
        boolean isDecided = isVerdict && exitCode != ExitCodes.UNKNOWN && run.hasResults();
        if (!isDecided && run.isOutOfMemory()) {
            return ranOutOfHeap();
        }
        if (!isVerdict) {

            Optional<String> reason =
                    run.loggedCrash().or(run::lastWords).map(line -> Cut.at(line, MAX_ARGUMENT_PROBLEM));
            return endedEarly(HarnessFailure.crash(exitCode, reason));
        }
        return run.hasResults()
                ? checked(OptionalInt.of(exitCode))
                : unreadable("The engine ended with exit code " + exitCode + " and left no results.edn.");
    }

    /** For a test whose exit code is unknown. */
    public CellResult left() {

        if (run.hasResults()) {
            return checked(OptionalInt.empty());
        }
        if (run.isOutOfMemory()) {
            return ranOutOfHeap();
        }
        String unknown =
                "There is no results.edn, and no reason in the log: the test was stopped, or had not ended yet.";
        if (run.wasStopped()) {
            // Many runtimes print an error when Ctrl-C reaches them, so the logs of the nodes prove no crash.
            return unreadable(unknown);
        }
        return endedEarly(run.loggedCrash()
                .map(reason -> new HarnessFailure(CellStatus.CRASHED, reason))
                .orElse(new HarnessFailure(CellStatus.UNREADABLE, unknown)));
    }

    private CellResult ranOutOfHeap() {
        return unchecked().with(HarnessFailure.outOfHeap(run.history().isPresent()));
    }

    private CellResult unreadable(String why) {
        return unchecked().with(new HarnessFailure(CellStatus.UNREADABLE, why));
    }

    private CellResult unchecked() {
        return CellResult.of(run.unchecked(), run.nodeLogs());
    }

    /** Most often, a node is the reason why a harness ends without a verdict. */
    private CellResult endedEarly(HarnessFailure otherwise) {
        CellResult result = CellResult.of(run.endedEarly(), run.nodeLogs());
        return result.test().earlyEnd().isPresent() ? result : result.with(otherwise);
    }

    /** @param exitCode empty if it is unknown */
    private CellResult checked(OptionalInt exitCode) {
        StoredRun.Checked checked;
        try {
            checked = run.checked();
        } catch (IOException e) {
            return unreadable(String.valueOf(e.getMessage()));
        }
        // In Maelstrom's place, bench --strict also counts the warnings in its exit code.
        if (exitCode.isPresent()
                && checked.stated() != validity(exitCode.getAsInt())
                && ExitCodes.of(checked.result()) != exitCode.getAsInt()) {
            return unreadable("The exit code " + exitCode.getAsInt() + " says "
                            + SecondOpinion.said(validity(exitCode.getAsInt())) + ", but results.edn says "
                            + SecondOpinion.said(checked.stated()) + ".")
                    .withStated(Optional.of(checked.stated()));
        }
        return CellResult.of(checked.result(), run.nodeLogs()).withStated(Optional.of(checked.stated()));
    }

    private static Validity validity(int exitCode) {
        return switch (exitCode) {
            case ExitCodes.VALID -> Validity.VALID;
            case ExitCodes.INVALID -> Validity.INVALID;
            default -> Validity.UNKNOWN;
        };
    }
}
