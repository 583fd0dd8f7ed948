package dev.glomers.runner.engine.store;

import dev.glomers.bench.check.EvidenceFiles;
import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.check.StoredHistory;
import dev.glomers.bench.check.StoredOptions;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.explain.VerdictText;
import dev.glomers.bench.input.workload.WorkloadLoader;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.session.Session;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import dev.glomers.runner.archive.CellWarning.Kind;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.archive.results.HarnessFailure;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Judges a test of Maelstrom with our checkers, too, and draws it. The harness's status and metrics stay. */
public final class SecondOpinion {
    private static final String JUDGE = "bench " + Session.version();

    /** The directory in the store with the pictures of anomalies. */
    static final String ANOMALIES = "found";
    /** Longer histories take too long. */
    private static final long MAX_HISTORY_BYTES = 32 << 20;

    private SecondOpinion() {}

    /** Whether what stopped the harness may not stop our checkers: no memory, no graphviz, a crash in its analysis. */
    public static boolean isWanted(CellResult result, Optional<Path> store) {
        return switch (result.status()) {
            case OUT_OF_MEMORY -> true;
            case UNKNOWN ->
                store.map(each -> each.resolve("results.edn"))
                        .flatMap(StoreReader::parsed)
                        .filter(SecondOpinion::isThrown)
                        .isPresent();
            case CRASHED, TIMED_OUT, UNREADABLE ->
                store.map(each -> new HarnessLog(List.of(each.resolve("jepsen.log"))))
                        .filter(log -> log.has(HarnessLog.Fact.ANALYSING))
                        .isPresent();
            default -> false;
        };
    }

    /** Whether a checker threw an exception. Ignores results of our bench, which has the same checkers. */
    private static boolean isThrown(EdnMap results) {
        return results.map("bench").entries().isEmpty()
                && (results.get("error") != null || results.map("workload").get("error") != null);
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
                        Optional<Verdict> verdict = verdict(StoredHistory.read(directory.get(), Path.of("")));
                        String said = verdict.isPresent()
                                ? describe(verdict.get(), directory.get())
                                : "none, since jepsen.log does not say what the workload was.";
                        boolean isTold = result.status() == CellStatus.UNKNOWN
                                && verdict.stream().anyMatch(same -> same.validity() == Validity.UNKNOWN);
                        return isTold ? "" : said;
                    },
                    "none, since they ran out of memory, too.");
        } catch (EdnException | IOException e) {
            ours = "none, since the history can't be read: " + e.getMessage() + ".";
        }
        if (ours.isEmpty()) {
            return result;
        }
        return result.with(new HarnessFailure(
                result.status(),
                result.explanation()
                        + " The history is kept: glomers check can judge it. A second opinion from Glomers' checkers"
                        + " (" + JUDGE + "): " + ours));
    }

    /** The history of a store with its test's options. Empty if it can't be read, or does not fit into memory. */
    static Optional<StoredHistory> history(Path store, Optional<History> known) {
        try {
            return known.isPresent()
                    ? Optional.of(StoredHistory.of(store, known.get()))
                    : MemoryErrors.orElse(() -> Optional.of(StoredHistory.read(store, Path.of(""))), Optional.empty());
        } catch (EdnException | IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Jepsen's results, with those of our checkers if both agree on the workload: ours name the mistake in a sentence.
     */
    static EdnMap inOurWords(EdnMap results, Path store, History history) {
        try {
            StoredHistory stored = StoredHistory.of(store, history);
            Optional<Verdict> ours = MemoryErrors.orElse(() -> verdict(stored), Optional.empty());
            Map<Object, @Nullable Object> all = new LinkedHashMap<>(results.entries());
            ours.ifPresent(verdict -> all.putAll(verdict.results()));
            all.remove(Keyword.of("error"));
            Optional<Boolean> valid = EdnMap.of(all).map("workload").valid();
            return ours.isPresent() && valid.equals(results.map("workload").valid()) ? EdnMap.of(all) : results;
        } catch (IOException | RuntimeException e) {
            // Jepsen's results explain less, but enough.
            return results;
        }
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
                    () -> compared(result, store, StoredHistory.of(store, history.get())),
                    notJudged(result, "the history does not fit into memory"));
        } catch (IOException | RuntimeException e) {
            return notJudged(result, JUDGE + " failed with " + e);
        }
    }

    private static CellResult compared(CellResult result, Path store, StoredHistory history) throws IOException {
        Optional<Verdict> ours = verdict(history);
        if (ours.isEmpty()) {
            return notJudged(result, "no jepsen.log or test.jepsen says what the workload was");
        }
        Validity theirs = result.test().verdict().orElseThrow().validity();
        return ours.get().validity() == theirs
                ? result
                : result.with(new CellWarning(
                        Kind.OTHER_VERDICT,
                        "Glomers' checkers reach a different verdict (" + JUDGE + "): " + describe(ours.get(), store)
                                + " The harness said " + said(theirs) + "."));
    }

    private static CellResult notJudged(CellResult result, String why) {
        return result.with(new CellWarning(Kind.NOT_JUDGED, "No verdict from Glomers' checkers: " + why + "."));
    }

    /** Empty if the store does not have the test's options. */
    private static Optional<Verdict> verdict(StoredHistory stored) {
        return stored.asked()
                .map(storedOptions -> WorkloadLoader.checker(storedOptions.workload(), storedOptions.options())
                        .check(stored.forWorkload(storedOptions.workload()).history()));
    }

    /** Writes the verdict to its file, and returns it in words. */
    private static String describe(Verdict verdict, Path store) throws IOException {
        StoreFile.write(store.resolve("second-opinion.edn"), verdict.explain() + "\n");
        String why = CellResult.joined(VerdictText.of(verdict, Optional.empty(), List.of(), false));
        return said(verdict.validity()) + (why.isEmpty() ? "." : ". " + why);
    }

    private static String said(Validity validity) {
        return validity.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Draws the anomalies of an invalid test, and the messages, if the store has no picture. Skips what can't be read.
     */
    public static void addPictures(Path store, Optional<History> known) throws IOException {
        Optional<EdnMap> invalid = StoreReader.parsed(store.resolve("results.edn"))
                .filter(results -> !results.valid().orElse(true))
                .filter(results -> results.map("bench").entries().isEmpty());
        File history = store.resolve("history.edn").toFile();
        boolean lacksMessages = Files.notExists(store.resolve("spacetime.html"))
                && history.isFile()
                && history.length() <= MAX_HISTORY_BYTES;
        if (invalid.isEmpty() && !lacksMessages) {
            return;
        }
        Optional<StoredHistory> read = history(store, known);
        if (read.isPresent() && invalid.isPresent()) {
            drawAnomalies(invalid.get().get("workload"), read.get(), store);
        }
        if (read.isPresent() && lacksMessages) {
            drawMessages(read.get().history(), store);
        }
    }

    private static void drawAnomalies(@Nullable Object results, StoredHistory history, Path store) throws IOException {
        Map<Keyword, @Nullable Object> entries = new LinkedHashMap<>();
        entries.put(Keyword.of("workload"), results);
        String workload = history.asked().map(StoredOptions::workload).orElse("");
        // Without enough memory, there are no pictures.
        MemoryErrors.orElse(
                () -> EvidenceFiles.write(
                        history.forWorkload(workload).scene(workload, Fault.kinds()),
                        new Verdict(Validity.INVALID, entries),
                        store.resolve(ANOMALIES)),
                List.of());
    }

    private static void drawMessages(History history, Path store) {
        try {
            Optional<Spacetime> run = StoredSpacetime.of(store, history);
            if (run.isPresent()) {
                run.get().writeInto(store);
            }
        } catch (IOException | RuntimeException e) {
            // The warnings report problems with the store.
        }
    }
}
