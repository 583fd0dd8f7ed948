package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.Cutoff;
import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.check.StoredHistory;
import dev.glomers.bench.explain.VerdictText;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.StoreFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The verdict of our checkers on the history in the store of another harness. */
public record Recheck(Path store, Verdict verdict) {
    /**
     * Empty if the store does not have the test's options.
     *
     * @param known the store's history, if the caller has read it
     */
    public static Optional<Recheck> of(Path store, Optional<History> known) throws IOException {
        StoredHistory stored =
                known.isPresent() ? StoredHistory.of(store, known.get()) : StoredHistory.read(store, Path.of(""));
        Optional<Cutoff> cutoff = stored.asked()
                .flatMap(options -> StoredCutoff.of(StoredHistory.fileOf(store), stored.history(), options.workload()));
        Optional<Verdict> verdict = cutoff.isPresent()
                ? verdict(stored.closed()).map(asIfWhole -> cutoff.get().limit(asIfWhole, stored.history()))
                : verdict(stored);
        return verdict.map(found -> new Recheck(store, found));
    }

    /** Writes the verdict into the store, and returns the sentences that explain it. */
    public List<String> saveAndExplain() throws IOException {
        StoreFile.write(store.resolve("second-opinion.edn"), verdict.explain() + "\n");
        return VerdictText.of(verdict, Optional.empty(), List.of(), false);
    }

    /** Whether the harness had written the history, and had begun to check it. */
    public static boolean hasAnalysisBegun(Path store) {
        return new HarnessLog(List.of(store.resolve("jepsen.log"))).has(HarnessLog.Fact.ANALYSING);
    }

    /** Whether a checker threw an exception. Ignores results of our bench, which has the same checkers. */
    public static boolean hasCheckerThrown(Path store) {
        EdnMap results = StoredRun.parsed(store.resolve("results.edn")).orElse(EdnMap.of(null));
        return results.map("bench").entries().isEmpty()
                && (results.get("error") != null || results.map("workload").get("error") != null);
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

    /** Empty if the store does not have the test's options. */
    private static Optional<Verdict> verdict(StoredHistory stored) {
        return stored.asked()
                .map(storedOptions -> WorkloadLoader.checker(storedOptions.workload(), storedOptions.options())
                        .check(stored.forWorkload(storedOptions.workload()).history()));
    }
}
