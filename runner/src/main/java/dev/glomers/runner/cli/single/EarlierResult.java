package dev.glomers.runner.cli.single;

import dev.glomers.bench.jepsen.StoredRun;
import dev.glomers.checkers.Lazy;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.store.StoreReader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What an archive or a store says about the earlier run of a test.
 *
 * @param lazyStatus see {@link #status}. Most commands do not need it, and a store has to be analyzed for it
 * @param failure the name that a hunt gave to the failure; empty for other tests
 * @param history the file with the operations; empty if it was not kept
 */
record EarlierResult(Supplier<Optional<CellStatus>> lazyStatus, String failure, Optional<Path> history) {
    EarlierResult(Optional<CellStatus> status, String failure, Optional<Path> history) {
        this(() -> status, failure, history);
    }

    /** Empty if the run left no results. */
    Optional<CellStatus> status() {
        return lazyStatus.get();
    }

    /** Empty if the history was not kept. A damaged one is as good as none. */
    Optional<History> readHistory() {
        return history.flatMap(StoredRun::historyIn);
    }

    static EarlierResult ofStore(Path store) {
        Path real = IfReadable.get(store::toRealPath).orElse(store);
        return new EarlierResult(new Lazy<>(() -> statusIn(real)), "", historyIn(store));
    }

    /** Resolves links now, because the replay makes the link {@code latest} point to its own store. */
    static Optional<Path> historyIn(Path store) {
        return StoreFile.find(store.resolve("history.edn")).flatMap(file -> IfReadable.get(file::toRealPath));
    }

    private static Optional<CellStatus> statusIn(Path store) {
        CellResult result = new StoreReader(Optional.of(store), store.resolve("console.txt")).left();
        // If the test was stopped, only its history can be compared.
        return result.harnessFailure().isPresent() ? Optional.empty() : Optional.of(result.status());
    }
}
