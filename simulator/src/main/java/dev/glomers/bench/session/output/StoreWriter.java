package dev.glomers.bench.session.output;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.ScenarioFile;
import dev.glomers.bench.input.StoredPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.bench.session.recording.LogLines;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.bench.support.store.Store;
import dev.glomers.bench.support.store.WarningsFile;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Observes a test, and writes its store. Each attempt at the test replaces the store of the one before. */
final class StoreWriter implements SessionObserver, AutoCloseable {
    private final PreparedTest given;
    private final Path workingDirectory;
    private final String storeName;
    private final StoreDetail detail;
    private final TestProgress progress;
    private final Thread thread = Thread.currentThread();
    private final List<Warning> fullLogs = new CopyOnWriteArrayList<>();
    private volatile PreparedTest request;
    private volatile @Nullable Attempt attempt;
    private volatile Optional<History> history = Optional.empty();
    private volatile boolean hasTimeBegun;
    private Optional<Store> store = Optional.empty();

    private record Attempt(Session session, Store store, StoreLogs logs, TestAnalysis analysis) {}

    StoreWriter(
            PreparedTest given, Path workingDirectory, String storeName, StoreDetail detail, TestProgress progress) {
        this.given = given;
        this.request = given;
        this.workingDirectory = workingDirectory;
        this.storeName = storeName;
        this.detail = detail;
        this.progress = progress;
    }

    private Attempt attempt() {
        return Objects.requireNonNull(attempt, "the test has not begun");
    }

    @Override
    public void prepare(SessionSetup setup) throws IOException {
        boolean isNewClock =
                store.isEmpty() || setup.plan().clock() != request.plan().clock();
        close();
        attempt = null;
        history = Optional.empty();
        hasTimeBegun = false;
        fullLogs.clear();
        store.ifPresent(earlier -> TemporaryDirectory.delete(earlier.directory()));
        request = setup.plan().clock() == given.plan().clock() ? given : given.onRealClock();
        if (isNewClock) {
            progress.started(request);
        }
        store = Optional.of(
                Store.create(workingDirectory, request.plan().workload().name(), storeName));
        setup.keepFilesIn(store.get(), request.recordsSyscalls());
        setup.findAllWarnings();
        if (request.scenarioOut().isPresent()) {
            setup.recordDeliveries();
        }
        if (request.isClockAutomatic() && detail != StoreDetail.FOR_HUNT) {
            setup.allowRealClock();
        }
    }

    @Override
    public void begins(Session session) throws IOException {
        Store directory = store.orElseThrow();
        NamedWorkload workload = request.plan().workload();
        if (workload.definition().isPresent()) {
            // Only the checks of this copy are used. Unlike a reference, a plain word fits into any string of YAML.
            directory.write(
                    TestDescription.definition(workload),
                    Secrets.maskWith("secret", workload.definition().get()));
        }
        StoredPlan.write(request, directory.directory());
        StoreLogs logs = new StoreLogs(directory, request.plan(), session::elapsedNanos);
        // On the wall clock, the seed does not reproduce a test, so a hunt cannot draw the pictures later.
        StoreDetail drawn =
                request.plan().clock() == Clock.REAL && detail == StoreDetail.FOR_HUNT ? StoreDetail.ALL : detail;
        attempt = new Attempt(session, directory, logs, new TestAnalysis(request, session, directory, drawn, logs));
        logs.info("Running test:\n" + TestDescription.of(request.plan(), request.scenario()));
    }

    @Override
    public void timeBegins() {
        hasTimeBegun = true;
        attempt().analysis.events().begin();
    }

    @Override
    public void info(String line) {
        attempt().logs.info(line);
    }

    @Override
    public void warn(String node, String line) {
        attempt().logs.warn(line);
        if (!node.isEmpty()) {
            attempt().analysis.events().lines().add(node, Sentences.onOneLine(line), true);
        }
    }

    @Override
    public void show(Warning warning, String at) {
        progress.warned(warning, at);
        if (warning.kind() != Warning.Kind.NOTE) {
            attempt().logs.keep(warning);
        }
    }

    @Override
    public void op(Op op) {
        attempt().logs.info(op.isClient() ? "jepsen worker" : "jepsen worker nemesis", HistoryFile.textLine(op));
    }

    @Override
    public void line(String line) {
        attempt().logs.info("jepsen worker", line);
    }

    @Override
    public void sent(Packet packet) {
        logIf(request.plan().settings().logging().sentMessages(), ":send ", packet);
        attempt().analysis.events().sent(packet);
    }

    @Override
    public void received(Packet packet) {
        logIf(request.plan().settings().logging().receivedMessages(), ":recv ", packet);
        attempt().analysis.events().received(packet);
    }

    private void logIf(boolean isLogged, String what, Packet packet) {
        if (isLogged) {
            attempt().logs.info("net", what + packet.logLine());
        }
    }

    @Override
    public NodeLog nodeLog(String id) throws IOException {
        NodeLogFile file = attempt().logs.nodeLog(id, fullLogs::add);
        LogLines lines = attempt().analysis.events().lines();
        return line -> {
            file.line(line);
            lines.add(id, line, false);
        };
    }

    @Override
    public void history(History actual) throws IOException {
        history = Optional.of(actual);
        attempt().store.write(actual);
    }

    @Override
    public void checkingBegins(Scene scene) throws IOException {
        Session session = attempt().session;
        progress.operationsCompleted(session.coverage());
        if (request.scenarioOut().isPresent()) {
            Path file = request.scenarioOut().get();
            ScenarioFile.write(file, request.plan(), session.recordScenario(scene.history()));
            progress.scenarioWritten(file);
        }
        attempt().analysis.begin(scene);
    }

    /** Completes the store, and adds to the result what its pictures show. */
    FinishedTest finish(TestResult result) throws IOException {
        attempt().logs.closeNodeLogs();
        List<Warning> own = new ArrayList<>(fullLogs);
        request.notes().forEach(note -> own.add(new Warning(Warning.Kind.NOTE, "", note)));
        return new FinishedTest(
                request, attempt().analysis.finish(result.with(List.of(), own)), store, Optional.empty());
    }

    /** Marks the store of a test that ends with this exception. */
    void abort(Throwable cause) throws IOException {
        if (store.isEmpty()) {
            return;
        }
        if (MemoryErrors.isCauseOf(cause)) {
            WarningsFile.add(
                    store.get().directory(),
                    new Warning(Warning.Kind.OUT_OF_MEMORY, "", "The simulator has no memory left"));
        }
        progress.aborted(store.get());
    }

    /** What has been recorded so far. Empty while there is no store. Any thread may call this. */
    Optional<UnfinishedTest> snapshot() {
        return Optional.ofNullable(attempt)
                .map(latest -> new UnfinishedTest(request.plan(), latest.store, latest.logs.kept(), history));
    }

    /** Empty while there is no store. Any thread may call this, and may see a time that is slightly stale. */
    Optional<TestStatus> status() {
        return Optional.ofNullable(attempt)
                .map(latest -> new TestStatus(
                        phase(), request.plan().clock(), latest.session.elapsedNanos(), TestThreads.busyNode(thread)));
    }

    private TestStatus.Phase phase() {
        if (history.isPresent()) {
            return TestStatus.Phase.CHECKING;
        }
        return hasTimeBegun ? TestStatus.Phase.RUNNING : TestStatus.Phase.STARTING;
    }

    @Override
    public void close() throws IOException {
        if (attempt != null) {
            attempt().analysis.awaitPictures();
            attempt().analysis.events().close();
            attempt().logs.close();
        }
    }
}
