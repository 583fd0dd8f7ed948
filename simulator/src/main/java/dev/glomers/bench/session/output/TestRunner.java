package dev.glomers.bench.session.output;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.bench.session.divergence.ReplayComparison;
import dev.glomers.bench.support.store.Store;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs tests on the bench and writes their stores. Tests that run at the same time each need a runner and a thread of
 * their own. To stop a test, interrupt its thread.
 */
public final class TestRunner {
    private static final DateTimeFormatter STORE_TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path workingDirectory;
    private final StoreDetail detail;
    private final TestProgress progress;
    private SessionObserver ofAllRuns = new SessionObserver() {};
    private volatile @Nullable StoreWriter latest;
    private volatile @Nullable RunInMemory inMemory;

    /** @param workingDirectory the absolute path of the directory in which {@code store/} is created */
    public TestRunner(Path workingDirectory, StoreDetail detail, TestProgress progress) {
        this.workingDirectory = workingDirectory;
        this.detail = detail;
        this.progress = progress;
    }

    /** Applies {@link SessionSetup#listUsedFilesIn} to all further runs. */
    public void listUsedFilesIn(Path list) {
        ofAllRuns = new SessionObserver() {
            @Override
            public void prepare(SessionSetup setup) {
                setup.listUsedFilesIn(list);
            }
        };
    }

    /**
     * Runs a test to its end. A node that crashes is a result, not an exception.
     *
     * @throws IOException if the store cannot be written
     * @throws ScenarioException if the scenario does not fit the test
     */
    public FinishedTest run(PreparedTest request, SessionObserver... observers)
            throws IOException, InterruptedException {
        return runWithStore(request, detail, progress, observers);
    }

    /**
     * Runs a test of a hunt, which needs no store if it passes. For thousands of tests, that takes half as long. On the
     * wall clock, where a failure need not happen again, every test has a store.
     *
     * @param mustWindDown is asked again and again while the clients run. The returned plan has the time at which it agreed
     * @param observer follows the first run, and is asked about the cost of starts
     */
    public FinishedTest runForFailure(
            PreparedTest planned,
            Predicate<TestResult> hasPassed,
            BooleanSupplier mustWindDown,
            SessionObserver observer)
            throws IOException, InterruptedException {
        if (planned.plan().workload().sendsPairs()) {
            // Such a test takes minutes, so its store costs much less than a second run.
            return runWithStore(planned, StoreDetail.FOR_HUNT, progress, observer);
        }
        RunInMemory run = new RunInMemory(planned, mustWindDown, observer);
        inMemory = run;
        Optional<TestResult> first = planned.plan().clock() == Clock.VIRTUAL ? run.run(ofAllRuns) : Optional.empty();
        PreparedTest request = run.asRun();
        if (first.filter(hasPassed).isPresent()) {
            progress.operationsCompleted(first.get().coverage());
            return new FinishedTest(request, first.get(), Optional.empty(), Optional.empty());
        }
        // The failure has to run again to get its store, which also shows whether it reproduces.
        FinishedTest second = runWithStore(request, StoreDetail.FOR_HUNT, progress);
        return new FinishedTest(
                second.request(),
                second.result(),
                second.store(),
                first.map(result -> ReplayComparison.of(result, second.result())));
    }

    private FinishedTest runWithStore(
            PreparedTest request, StoreDetail stored, TestProgress shown, SessionObserver... others)
            throws IOException, InterruptedException {
        // Nodes may see the path of their store, so the names of all stores are equally long.
        StoreWriter writer =
                new StoreWriter(request, workingDirectory, STORE_TIME.format(Instant.now()), stored, shown);
        latest = writer;
        SessionObserver[] observers =
                Stream.concat(Stream.of(writer, ofAllRuns), Stream.of(others)).toArray(SessionObserver[]::new);
        try (writer) {
            return writer.finish(Session.run(request.plan(), request.scenario(), observers));
        } catch (UncheckedIOException e) {
            writer.abort(e);
            if (e.getCause() instanceof InterruptedIOException && Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw e;
        } catch (IOException | RuntimeException | Error e) {
            writer.abort(e);
            throw e;
        }
    }

    /**
     * Runs a test again, and compares the two runs: also their syscalls, if the test records them. A second run that
     * differs is kept in the store of the first.
     *
     * @param first a result of this runner that has a store
     */
    public ReplayComparison runAgain(FinishedTest first) throws IOException, InterruptedException {
        Store store = first.store().orElseThrow();
        PreparedTest request = first.request().withoutScenarioOut();
        try {
            FinishedTest second = runWithStore(request, StoreDetail.FOR_HUNT, TestProgress.NONE);
            return ReplayComparison.merge(
                    store.directory(),
                    first.result().status(),
                    second.store().orElseThrow().directory(),
                    second.result().status());
        } finally {
            // Only an interrupted second run still has its store here.
            unfinished()
                    .map(UnfinishedTest::store)
                    .filter(left -> !left.equals(store))
                    .ifPresent(left -> TemporaryDirectory.delete(left.directory()));
            store.markAsLatest();
        }
    }

    /**
     * What is known of the latest test, for a caller that has stopped the test or has caught its exception. Empty if
     * the test had no store yet. Any thread may call this.
     */
    public Optional<UnfinishedTest> unfinished() {
        return Optional.ofNullable(latest).flatMap(StoreWriter::snapshot);
    }

    /** How far the latest run has come. Empty if it has not begun. Any thread may call this. */
    public Optional<TestStatus> status() {
        return Optional.ofNullable(latest)
                .flatMap(StoreWriter::status)
                .or(() -> Optional.ofNullable(inMemory).flatMap(RunInMemory::status));
    }
}
