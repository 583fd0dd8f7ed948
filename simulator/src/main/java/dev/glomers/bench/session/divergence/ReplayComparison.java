package dev.glomers.bench.session.divergence;

import dev.glomers.bench.input.SavedStores;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.support.json.Redaction;
import dev.glomers.bench.support.store.SyscallRecords;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a second run of a test compares with the first.
 *
 * @param history empty if the histories are identical
 * @param hasSyscallRecords whether the syscalls of the nodes were recorded
 * @param syscalls empty if the records are identical, or if there are none
 */
public record ReplayComparison(
        Status firstStatus,
        Status secondStatus,
        Optional<HistoryDifference> history,
        boolean hasSyscallRecords,
        Optional<SyscallDivergence> syscalls) {
    /** The directory in the store of the first run that keeps a second run which differs. */
    public static final String SECOND_RUN = "second-run";

    /** Compares two runs whose syscalls were not recorded. */
    public static ReplayComparison of(TestResult first, TestResult second) {
        return new ReplayComparison(
                first.status(),
                second.status(),
                HistoryDifference.between(first.historyOrEmpty(), second.historyOrEmpty()),
                false,
                Optional.empty());
    }

    /** Merges two stores whose status is only known from their results.edn. */
    public static ReplayComparison merge(Path first, Path second) throws IOException {
        return merge(first, statusOf(first), second, statusOf(second));
    }

    private static Status statusOf(Path store) throws IOException {
        Path results = store.resolve("results.edn");
        if (!Files.exists(results)) {
            return Status.CRASHED;
        }
        try {
            Object valid = Edn.at(Edn.read(results), "valid?");
            return valid instanceof Boolean isValid ? (isValid ? Status.VALID : Status.INVALID) : Status.UNKNOWN;
        } catch (EdnException e) {
            // The harness was killed while it wrote the file.
            return Status.CRASHED;
        }
    }

    /**
     * Compares the stores of two runs. If they differ in any way, the second store is moved into the first one, as
     * {@link #SECOND_RUN}. Otherwise the second store and the records of syscalls are deleted.
     */
    public static ReplayComparison merge(Path first, Status firstStatus, Path second, Status secondStatus)
            throws IOException {
        SyscallRecords records = new SyscallRecords(first);
        ReplayComparison comparison = new ReplayComparison(
                firstStatus,
                secondStatus,
                historyDifference(first.resolve("history.edn"), second.resolve("history.edn")),
                !records.lives().isEmpty(),
                SyscallDivergence.between(records, new SyscallRecords(second)));
        if (comparison.isIdentical()) {
            TemporaryDirectory.delete(second);
            TemporaryDirectory.delete(records.directory());
        } else {
            // The nodes' files can be large, and the plan is that of the first run.
            TemporaryDirectory.delete(second.resolve("node-storage"));
            Files.deleteIfExists(second.resolve(SavedStores.PLAN));
            Files.deleteIfExists(second.resolve(SavedStores.PLAN + Redaction.ENDING));
            Files.move(second, first.resolve(SECOND_RUN));
        }
        return comparison;
    }

    private static Optional<HistoryDifference> historyDifference(Path first, Path second) throws IOException {
        if (Files.exists(first) && Files.exists(second) && Files.mismatch(first, second) < 0) {
            return Optional.empty();
        }
        return HistoryDifference.between(read(first), read(second));
    }

    /** A run that crashed during its setup has no file. That counts as an empty history, and so does a damaged file. */
    private static History read(Path file) throws IOException {
        try {
            return Files.exists(file) && Files.size(file) > 0 ? HistoryFile.read(file) : new History(List.of());
        } catch (EdnException e) {
            return new History(List.of());
        }
    }

    /** Whether both runs had the same history and ended in the same way. Their syscalls may still differ. */
    public boolean isReproduced() {
        return history.isEmpty() && firstStatus == secondStatus;
    }

    /** Whether the runs agree in everything that was compared. */
    public boolean isIdentical() {
        return isReproduced() && syscalls.isEmpty();
    }

    /** Where a node first behaved differently, if the records show that. */
    public Optional<CallDifference> behavior() {
        return syscalls.flatMap(SyscallDivergence::behavior);
    }
}
