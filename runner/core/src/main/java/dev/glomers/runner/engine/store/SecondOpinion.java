package dev.glomers.runner.engine.store;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.jepsen.Recheck;
import dev.glomers.bench.support.Version;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.text.Warning.Kind;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.archive.results.HarnessFailure;
import dev.glomers.runner.archive.results.HarnessFailure.Blame;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** Judges a test of Maelstrom with our checkers, too. The harness's status and metrics stay. */
public final class SecondOpinion {
    private static final String JUDGE = "version " + Version.number();

    private SecondOpinion() {}

    /** Whether what stopped the harness may not stop our checkers: no memory, no graphviz, a crash in its analysis. */
    public static boolean isWanted(CellResult result, Optional<Path> store) {
        return switch (result.status()) {
            case OUT_OF_MEMORY -> true;
            case UNKNOWN -> store.filter(Recheck::hasCheckerThrown).isPresent();
            case CRASHED, TIMED_OUT, UNREADABLE ->
                store.filter(Recheck::hasAnalysisBegun).isPresent();
            default -> false;
        };
    }

    /** Adds our verdict to the explanation, if there is a history. */
    public static CellResult beside(CellResult result, Optional<Path> store) {
        Optional<Path> directory = store.filter(each -> StoreFile.history(each).isPresent());
        if (directory.isEmpty()) {
            return result;
        }
        String ours;
        try {
            ours = MemoryErrors.orElse(
                    () -> {
                        Optional<Recheck> recheck = Recheck.of(
                                directory.get(), Optional.empty(), result.test().isStrict());
                        String said = recheck.isPresent()
                                ? describe(recheck.get())
                                : "none, since jepsen.log does not say what the workload was.";
                        boolean isTold = result.status() == CellStatus.UNKNOWN
                                && recheck.stream()
                                        .anyMatch(same -> same.verdict().validity() == Validity.UNKNOWN);
                        return isTold ? "" : said;
                    },
                    "none, since they ran out of memory, too.");
        } catch (EdnException | IOException e) {
            ours = "none, since the history can't be read: " + e.getMessage() + ".";
        }
        if (ours.isEmpty()) {
            return result;
        }
        String explanation = result.explanation()
                + " The history is kept: glomers check can judge it. A second opinion from Glomers' checkers"
                + " (" + JUDGE + "): " + ours;
        Blame blame = result.harnessFailure().map(HarnessFailure::blame).orElse(Blame.OPEN);
        return result.with(new HarnessFailure(result.status(), explanation, blame));
    }

    /** Adds a warning if our verdict differs from the harness's, or if there is none. */
    public static CellResult whereItDiffers(CellResult result, Path store, Optional<History> history) {
        if (history.isEmpty()) {
            // Another warning already says why a history can't be read.
            return notJudged(
                    result, StoreFile.history(store).isEmpty() ? "there is no history" : "the history can't be read");
        }
        try {
            return MemoryErrors.orElse(
                    () -> compared(
                            result, Recheck.of(store, history, result.test().isStrict())),
                    notJudged(result, "the history does not fit into memory"));
        } catch (IOException | RuntimeException e) {
            return notJudged(result, JUDGE + " failed with " + e);
        }
    }

    private static CellResult compared(CellResult result, Optional<Recheck> ours) throws IOException {
        if (ours.isEmpty()) {
            return notJudged(result, "no jepsen.log or test.jepsen says what the workload was");
        }
        Validity theirs = result.test().verdict().orElseThrow().validity();
        // The history alone does not show that muted nodes have left the test without grounds.
        return ours.get().verdict().validity() == theirs || !result.test().hasGrounds()
                ? result
                : result.with(new Warning(
                        Kind.OTHER_VERDICT,
                        "Glomers' checkers reach a different verdict (" + JUDGE + "): " + describe(ours.get())
                                + " The engine said " + said(theirs) + "."));
    }

    private static CellResult notJudged(CellResult result, String why) {
        return result.with(new Warning(Kind.NOT_JUDGED, "No verdict from Glomers' checkers: " + why + "."));
    }

    private static String describe(Recheck ours) throws IOException {
        String why = CellResult.joined(ours.saveAndExplain());
        return said(ours.verdict().validity()) + (why.isEmpty() ? "." : ". " + why);
    }

    static String said(Validity validity) {
        return validity.name().toLowerCase(Locale.ROOT);
    }
}
