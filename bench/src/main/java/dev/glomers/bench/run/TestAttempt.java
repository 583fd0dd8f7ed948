package dev.glomers.bench.run;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.races.PreemptionText;
import dev.glomers.bench.recording.RaceDiagnosis;
import dev.glomers.bench.recording.TestScene;
import dev.glomers.bench.replay.PreparedTest;
import dev.glomers.bench.replay.ScenarioFile;
import dev.glomers.bench.replay.StoredPlan;
import dev.glomers.bench.scenario.DeliveryRecorder;
import dev.glomers.bench.session.AssertionCoverage;
import dev.glomers.bench.session.EndlessNodes;
import dev.glomers.bench.session.Isolation;
import dev.glomers.bench.session.Restart;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionResult;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.store.Store;
import dev.glomers.bench.store.TestLog;
import dev.glomers.bench.store.WarningsFile;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a test: it runs a session and writes a store. If the session asks for another attempt, with
 * {@link Restart} or {@link EndlessNodes}, the store is deleted.
 */
final class TestAttempt {
    private final PreparedTest request;
    private final StoreDetail detail;
    private final Isolation isolation;
    private final Optional<Warning> whyRealClock;
    private final TestProgress progress;
    private final Session session;
    private final Thread thread = Thread.currentThread();
    private volatile @Nullable StoreRecords recorded;

    /** @param whyRealClock present if an earlier attempt did not end in virtual time */
    TestAttempt(
            PreparedTest request,
            StoreDetail detail,
            Isolation isolation,
            Optional<Warning> whyRealClock,
            TestProgress progress) {
        this.request = request;
        // On the wall clock, the seed does not reproduce a test, so a hunt cannot draw the pictures later.
        this.detail = request.plan().clock() == Clock.REAL && detail == StoreDetail.FOR_HUNT ? StoreDetail.ALL : detail;
        this.isolation = isolation;
        this.whyRealClock = whyRealClock;
        this.progress = progress;
        Optional<DeliveryRecorder> deliveries = request.scenarioOut().map(file -> new DeliveryRecorder());
        this.session = new Session(request.plan(), request.scenario(), deliveries, isolation);
        if (request.isClockAutomatic() && detail != StoreDetail.FOR_HUNT) {
            session.leaveVirtualTime();
        }
    }

    TestResult run(Path workingDirectory, String storeName) throws IOException, InterruptedException {
        NamedWorkload workload = request.plan().workload();
        Store store = Store.create(workingDirectory, workload.name(), storeName);
        if (workload.definition().isPresent()) {
            store.write(
                    TestDescription.definition(workload), workload.definition().get());
        }
        StoredPlan.write(request, store.directory());
        try (TestLog log = new TestLog(store.directory().resolve("jepsen.log"), session::elapsedNanos)) {
            StoreRecords records = new StoreRecords(store, log, request, session::elapsedNanos, progress);
            recorded = records;
            LogFlusher flusher = new LogFlusher(records::flushLogs);
            try (flusher) {
                return run(records);
            }
        } catch (EndlessNodes | Restart e) {
            recorded = null;
            TemporaryDirectory.delete(store.directory());
            throw e;
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            if (e instanceof Error error && MemoryErrors.isCauseOf(error)) {
                WarningsFile.add(
                        store.directory(),
                        new Warning(Warning.Kind.OUT_OF_MEMORY, "", "The simulator has no memory left"));
            }
            progress.aborted(store);
            throw e;
        }
    }

    /** What this attempt has recorded so far. Empty while it has no store. Any thread may call this. */
    Optional<UnfinishedTest> snapshot() {
        return Optional.ofNullable(recorded).map(StoreRecords::snapshot);
    }

    /** Empty while the attempt has no store. Any thread may call this, and may see a time that is slightly stale. */
    Optional<TestStatus> status() {
        return Optional.ofNullable(recorded)
                .map(records -> new TestStatus(
                        records.phase(), request.plan().clock(), session.elapsedNanos(), TestThreads.busyNode(thread)));
    }

    private TestResult run(StoreRecords records) throws IOException, InterruptedException {
        // This is written first, so that the store has the warning even if the test is killed.
        isolation.departure().ifPresent(advice -> records.keep(new Warning(Warning.Kind.OTHER, "", advice)));
        whyRealClock.ifPresent(session::warn);
        records.info("Running test:\n" + TestDescription.of(request.plan(), request.scenario()));
        try {
            return judged(session.play(records), records);
        } catch (NodeFailure failure) {
            records.closeNodeLogs();
            return crashed(failure, records);
        } finally {
            records.closeNodeLogs();
        }
    }

    private TestResult judged(SessionResult played, StoreRecords records) throws IOException {
        AssertionCoverage coverage = session.assertions().reached();
        progress.operationsCompleted(coverage);
        if (request.scenarioOut().isPresent()) {
            Path file = request.scenarioOut().get();
            ScenarioFile.write(file, request.plan(), session.recordScenario(List.of(), played.history()));
            progress.scenarioWritten(file);
        }
        TestResult.Judged judged = new TestAnalysis(request, session, played, records).judge(detail);
        return new TestResult(
                request,
                TestAnalysis.ending(judged.verdict(), judged.diagnosis()),
                Optional.of(judged),
                Optional.of(played.history()),
                new TestWarnings(records.kept(), played.aboutNodes(), played.aboutTest(), List.of()),
                coverage,
                Optional.of(records.store()),
                session.wasIsolated(),
                Optional.empty());
    }

    private TestResult crashed(NodeFailure failure, StoreRecords records) throws IOException {
        Store store = records.store();
        PreemptionText preemptions = new PreemptionText(session.preemptions().held());
        StringBuilder message = new StringBuilder(String.valueOf(failure.getMessage()));
        if (detail != StoreDetail.FOR_HUNT && !failure.warning().node().isEmpty()) {
            new RaceDiagnosis(request.plan(), request.scenario(), session)
                    .sentences(new History(List.of()), List.of())
                    .forEach(sentence -> message.append("\n\n").append(sentence));
        }
        Ending.Crashed crash = new Ending.Crashed(failure.warning(), message.toString());
        whyRealClock.ifPresent(records::keep);
        records.keep(crash.cause());
        // In the log, the path is relative to the store, since users can move the store.
        records.warn(CrashReport.withLog(crash, store, Path.of("")));
        List<Warning> ofIsolation = new ArrayList<>();
        for (Advice advice : session.isolationWarnings(true)) {
            Warning warning = new Warning(Warning.Kind.OTHER, "", advice);
            ofIsolation.add(warning);
            records.keep(warning);
            records.warn(warning.text());
        }
        if (records.history().isPresent()) {
            History history = records.history().get();
            store.writeText(history);
            if (detail != StoreDetail.FOR_HUNT) {
                new TestPictures(TestScene.of(request.plan(), history), records.journal(), store)
                        .drawSpacetime(
                                preemptions.addTo(records.logLines()),
                                List.of(Finding.of(CrashReport.of(crash))),
                                records::warn);
            }
        }
        return new TestResult(
                request,
                crash,
                Optional.empty(),
                records.history(),
                new TestWarnings(records.kept(), List.of(), List.of(), ofIsolation),
                AssertionCoverage.NONE,
                Optional.of(store),
                session.wasIsolated(),
                Optional.empty());
    }
}
