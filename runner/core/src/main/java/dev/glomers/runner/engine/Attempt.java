package dev.glomers.runner.engine;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.session.output.TestStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Where and for how long a task runs.
 *
 * @param label the id of the cell, for the names of threads and containers
 * @param directory an empty directory, in which the harness creates {@code store/}
 * @param console the file for the harness's output
 * @param ended lets the next harness start while the store is copied. An engine may call it several times, or never
 * @param search present if only a test that fails has to leave a store
 * @param detail present if the store needs other files than usual
 * @param recordsSyscalls whether the store gets records of the nodes' syscalls, if the engine can record them
 * @param used gets the files that the nodes use, as far as the engine sees them. Empty if nobody needs them
 * @param onStatus is told about once a second how far the test has come, if the engine knows that
 */
public record Attempt(
        String label,
        String runId,
        Path directory,
        Path console,
        Duration limit,
        Runnable ended,
        Optional<Search> search,
        Optional<StoreDetail> detail,
        boolean recordsSyscalls,
        Optional<UsedFiles> used,
        Consumer<TestStatus> onStatus) {
    /**
     * What a search for failures decides about the first run of a test, which leaves no store.
     *
     * @param hasPassed if not, the test runs again with a store, and with a new time limit
     * @param mustWindDown whether the ops and faults should end now
     * @param observer follows that run
     */
    public record Search(Predicate<TestResult> hasPassed, BooleanSupplier mustWindDown, SessionObserver observer) {}

    /** A first run that records no syscalls, and whose progress nobody watches. */
    public Attempt(String label, String runId, Path directory, Path console, Duration limit, Runnable ended) {
        this(
                label,
                runId,
                directory,
                console,
                limit,
                ended,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                status -> {});
    }

    /**
     * An attempt with its files in {@code work}, which keeps the store of every test. Creates the harness's directory.
     */
    public static Attempt in(Path work, String label, String runId, Duration limit) throws IOException {
        Path harness = Files.createDirectories(work.resolve("harness"));
        return new Attempt(label, runId, harness, work.resolve("console.txt"), limit, () -> {});
    }

    public Attempt whenEnded(Runnable action) {
        return copy(this, set(Attempt::ended).to(action));
    }

    public Attempt onlyForFailures(Search forFailures) {
        return copy(this, set(Attempt::search).to(Optional.of(forFailures)));
    }

    /** For a store that is only compared with that of an earlier run, so that it needs no pictures. */
    public Attempt asReplay() {
        return withDetail(StoreDetail.FOR_HUNT);
    }

    public boolean isReplay() {
        return detail.equals(Optional.of(StoreDetail.FOR_HUNT));
    }

    public Attempt withDetail(StoreDetail other) {
        return copy(this, set(Attempt::detail).to(Optional.of(other)));
    }

    public Attempt withSyscallRecords(boolean records) {
        return copy(this, set(Attempt::recordsSyscalls).to(records));
    }

    public Attempt addingUsedFilesTo(UsedFiles files) {
        return copy(this, set(Attempt::used).to(Optional.of(files)));
    }

    public Attempt withStatusListener(Consumer<TestStatus> listener) {
        return copy(this, set(Attempt::onStatus).to(listener));
    }

    /** The store of the newest test: {@code store/<workload>/<timestamp>/}. Ignores links such as {@code latest}. */
    Optional<Path> store() {
        Path store = directory.resolve("store");
        try (Stream<Path> tests = Files.find(
                store, 2, (path, file) -> file.isDirectory() && path.getNameCount() == store.getNameCount() + 2)) {
            return tests.max(Comparator.comparing(Path::getFileName));
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }
}
