package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.CheckOptions;
import dev.glomers.bench.check.Cutoff;
import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.check.StoredHistory;
import dev.glomers.bench.explain.VerdictText;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.result.StrictFailure;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.ResultMap;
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
     * @param isStrict false turns the strict checks off. A store of the simulator can also say so itself
     */
    public static Optional<Recheck> of(Path store, Optional<History> known, boolean isStrict) throws IOException {
        StoredHistory stored =
                known.isPresent() ? StoredHistory.of(store, known.get()) : StoredHistory.read(store, Path.of(""));
        Optional<Cutoff> cutoff = stored.asked()
                .flatMap(options -> StoredCutoff.of(StoredHistory.fileOf(store), stored.history(), options.workload()));
        Optional<Verdict> verdict = cutoff.isPresent()
                ? verdict(stored.closed(), isStrict)
                        .map(asIfWhole -> cutoff.get().limit(asIfWhole, stored.history()))
                : verdict(stored, isStrict);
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
     * Jepsen's results, or ours for the workload if the strict checks reject a history that Jepsen's checker does not. Empty
     * if Jepsen accepts the history and the strict checks broke off, as for lack of memory.
     */
    static Optional<EdnMap> strictly(EdnMap results, Path store, History history) {
        Optional<Boolean> theirs = results.map(Checks.WORKLOAD).valid();
        Optional<Verdict> ours = theirs.orElse(true) ? verdictIfPossible(store, history, true) : Optional.empty();
        boolean hasEnded = ours.filter(
                        verdict -> ResultMap.get(ResultMap.map(verdict.results(), Checks.WORKLOAD), "error") == null)
                .isPresent();
        if (theirs.orElse(false) && !hasEnded && hasStrictChecks(store, history)) {
            return Optional.empty();
        }
        // Only what the strict checks add may decide. Any other difference between the checkers is a second opinion.
        if (ours.filter(Recheck::rejectsWorkload).isEmpty()
                || verdictIfPossible(store, history, false)
                        .filter(Recheck::rejectsWorkload)
                        .isPresent()) {
            return Optional.of(results);
        }
        Verdict strict = theirs.isPresent() ? StrictFailure.marked(ours.get()) : ours.get();
        Map<Object, @Nullable Object> all = new LinkedHashMap<>(results.entries());
        all.put(Keyword.of(Checks.WORKLOAD), ResultMap.get(strict.results(), Checks.WORKLOAD));
        all.put(Keyword.of("valid?"), false);
        return Optional.of(EdnMap.of(all));
    }

    /** An imported store may lack its options, or have a workload that somebody has added to Maelstrom. */
    private static boolean hasStrictChecks(Path store, History history) {
        return history(store, Optional.of(history))
                .flatMap(StoredHistory::asked)
                .filter(test -> Workloads.names().contains(test.workload()))
                .isPresent();
    }

    /**
     * Jepsen's results, with those of our checkers if both agree on the workload: ours name the mistake in a sentence.
     */
    static EdnMap inOurWords(EdnMap results, Path store, History history, boolean isStrict) {
        Optional<Verdict> ours = verdictIfPossible(store, history, isStrict);
        Map<Object, @Nullable Object> all = new LinkedHashMap<>(results.entries());
        ours.ifPresent(verdict -> all.putAll(verdict.results()));
        all.remove(Keyword.of("error"));
        Optional<Boolean> valid = EdnMap.of(all).map("workload").valid();
        return ours.isPresent() && valid.equals(results.map("workload").valid()) ? EdnMap.of(all) : results;
    }

    private static boolean rejectsWorkload(Verdict verdict) {
        return ResultMap.isInvalid(ResultMap.map(verdict.results(), Checks.WORKLOAD));
    }

    private static Optional<Verdict> verdictIfPossible(Path store, History history, boolean isStrict) {
        try {
            StoredHistory stored = StoredHistory.of(store, history);
            return MemoryErrors.orElse(() -> verdict(stored, isStrict), Optional.empty());
        } catch (IOException | RuntimeException e) {
            // Jepsen's results remain.
            return Optional.empty();
        }
    }

    /** Empty if the store does not have the test's options. */
    private static Optional<Verdict> verdict(StoredHistory stored, boolean isStrict) {
        return stored.asked().map(test -> {
            CheckOptions options = isStrict ? test.options() : test.options().withoutStrictChecks();
            return WorkloadLoader.checker(test.workload(), options)
                    .check(stored.forWorkload(test.workload()).history());
        });
    }
}
